"""What is kept between runs: the cache on disk, and the names under which engines store their code."""
