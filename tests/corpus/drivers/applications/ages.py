"""A file that was just written is young. All classes are correct."""

import asyncio
import os
import subprocess
import time

from apps import App as Base


class Plain(Base):
    def write(self, p):
        p.write_text("x")

    async def use(self):
        await asyncio.sleep(100)
        p = self.dir / "f"
        self.write(p)
        age = time.time() - os.path.getmtime(p)
        assert abs(age) < 2, f"a new file is {age:.0f} s old"


class Exclusive(Plain):
    def write(self, p):
        p.unlink(missing_ok=True)
        os.close(os.open(p, os.O_CREAT | os.O_EXCL))


class Copied(Plain):
    def write(self, p):
        subprocess.run(["cp", __file__, p], check=True)


class Appended(Plain):
    def start(self):
        self.f = open(self.dir / "f", "a")  # noqa: SIM115

    def end(self):
        self.f.close()

    def write(self, p):
        self.f.write("x\n")
        self.f.flush()


class Database(Plain):
    def write(self, p):
        import sqlite3

        c = sqlite3.connect(p)
        c.executescript(
            "pragma synchronous=off; create table if not exists t(x); insert into t values(1)"
        )
        c.close()
