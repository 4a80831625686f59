"""The library functions `validate`, `linearizable`, `mutate` and `extract`, and their results."""
