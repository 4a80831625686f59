"""The library functions that check logs and histories, with their results."""
