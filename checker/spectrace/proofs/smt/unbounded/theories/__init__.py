"""What is known of sizes, quorums, sums and sorted sequences, as axioms."""
