"""The command-line front ends of `spectrace sweep` and `spectrace weaken`, one file each."""
