"""The reference interpreter, which defines what a spec means."""
