class Till:
    sales = 0

    def sell(self):
        sales = self.sales
        self.sales = sales + 1

    def count(self):
        return self.sales
