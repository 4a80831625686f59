"""The commands that run a spec as a cluster, one file each."""
