"""Values in registers and in memory, and the operations on them."""
