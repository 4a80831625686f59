"""A `.spec` instance compiled to Python, which takes given steps and checks what they change."""
