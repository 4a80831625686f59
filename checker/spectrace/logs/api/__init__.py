"""The library functions `validate`, `watch`, `mutate` and `extract`, and their results."""
