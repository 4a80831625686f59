"""Random specs, written in equivalent ways and checked in every mode.  See README.md."""
