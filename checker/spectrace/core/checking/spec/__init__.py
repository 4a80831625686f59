"""What only `.spec` files need: their search with widening, their walks and their audit."""
