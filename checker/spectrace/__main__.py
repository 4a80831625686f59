"""`python -m spectrace`: the command line."""

from spectrace.start import main

if __name__ == "__main__":
    main()
