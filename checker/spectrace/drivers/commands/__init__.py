"""The commands of this part, one file each."""
