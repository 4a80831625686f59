"""From LLVM IR to machine code in memory, and its cache."""
