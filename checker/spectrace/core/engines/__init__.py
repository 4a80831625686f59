"""The engines that execute an instance: in Python, as machine code, and by an SMT solver."""
