"""What people and other tools read: text, explanations, traces, diagrams and exported TLA+."""
