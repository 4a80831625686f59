"""Step-by-step execution: checking scenarios, and `explore`, where the user chooses the steps."""
