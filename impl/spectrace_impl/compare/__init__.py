"""`spectrace compare`: protocols under the same load, on the same machines, network and disks."""
