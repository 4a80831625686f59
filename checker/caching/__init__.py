"""What is kept between runs: the cache on disk, the models in it, and the names under which engines store their code."""
