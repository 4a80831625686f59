"""The commands, one file each: a function of the library, and the flags that call it."""
