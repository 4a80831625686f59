"""What every other package needs: errors, files, limits and the cache."""
