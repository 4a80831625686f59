"""What only TLA+ needs: its search and temporal properties, its walks and its audit."""
