"""Builds the text of LLVM functions and modules."""
