"""django-treebeard on PostgreSQL: two new children get the same path. 5.0.5 has the fix."""

import os

import django
from database import SCHEMA, create, execute
from django.conf import settings
from psycopg.conninfo import conninfo_to_dict

from spectrace.testing import Driver, action

options = conninfo_to_dict(os.environ["DATABASE_URL"], options=f"-c search_path={SCHEMA}")
database = {"ENGINE": "django.db.backends.postgresql", "NAME": options.pop("dbname")}
settings.configure(DATABASES={"default": {**database, "OPTIONS": options}})
django.setup()

from treebeard.mp_tree import MP_Node  # noqa: E402


class Page(MP_Node):
    class Meta:
        app_label = "site"


class Tree(Driver, spec="specs/tree.spec"):
    not_checked = ("lines",)

    def setup(self):
        create(site_page="id serial PRIMARY KEY, path text UNIQUE, depth int, numchild int")
        execute("INSERT INTO site_page VALUES (0, '0001', 1, 0)")

    @action
    def AddChild(self):
        Page.objects.get(id=0).add_child()

    def observe(self):
        root = Page.objects.get(id=0)
        return {"children": Page.objects.filter(depth=2).count() % 8, "counted": root.numchild % 8}
