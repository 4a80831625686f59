"""The races of the cookbook, in real code. Each class has a subclass with the cookbook's fix."""

import os
import queue
import threading
from functools import cache

import redis
from database import create, execute, transaction

from spectrace.testing import Driver, action


class Payment(Driver, spec="specs/payment.spec"):
    not_checked = ("lines",)  # the calls share nothing in memory

    def setup(self):
        create(payments="key text PRIMARY KEY", charges="key text")

    @action
    def Pay(self, key):
        with transaction() as db:
            is_new = self.claim(db, key)
            if is_new:
                db.execute("INSERT INTO charges VALUES (%s)", [key])
            return is_new

    def claim(self, db, key):
        return not db.execute("SELECT 1 FROM charges WHERE key = %s", [key]).fetchone()

    def observe(self):
        charges = execute("SELECT key FROM charges")
        return {"charged": {key: charges.count((key,)) for key in self.sort("Key")}}


class PaymentFixed(Payment):
    def claim(self, db, key):
        insert = "INSERT INTO payments VALUES (%s) ON CONFLICT DO NOTHING"
        return db.execute(insert, [key]).rowcount == 1


@cache
def connect_to_redis():
    return redis.Redis.from_url(os.environ["REDIS_URL"])


VALUE, VERSION = "spectrace_examples:value", "spectrace_examples:version"


class Cache(Driver, spec="specs/cache.spec"):
    not_checked = ("lines",)

    def setup(self):
        create(settings="value int")
        execute("INSERT INTO settings VALUES (0)")
        self.redis = connect_to_redis()
        self.redis.mset({VERSION: 0})
        self.redis.delete(VALUE)

    @action
    def Read(self):
        cached, version = self.redis.mget(VALUE, VERSION)
        if cached is None:
            [(value,)] = execute("SELECT value FROM settings")
            self.fill(value, version)

    def fill(self, value, version):
        self.redis.set(VALUE, value)

    @action
    def Write(self, value):
        execute("UPDATE settings SET value = %s", value)
        self.redis.pipeline().incr(VERSION).delete(VALUE).execute()

    def observe(self):
        [(value,)] = execute("SELECT value FROM settings")
        return {"stored": value, "served": int(self.redis.get(VALUE) or value)}


class CacheFixed(Cache):
    def fill(self, value, version):
        script = (
            "if redis.call('GET', KEYS[1]) == ARGV[1] then redis.call('SET', KEYS[2], ARGV[2]) end"
        )
        self.redis.eval(script, 2, VERSION, VALUE, version, value)


class JobQueue(Driver, spec="specs/job.spec"):
    not_checked = ("lines",)

    def setup(self):
        create(jobs="tries int, taken bool, done bool", effects="try int")
        execute("INSERT INTO jobs VALUES (0, false, false)")

    @action
    def Work(self):
        take = "UPDATE jobs SET tries = tries + 1, taken = true WHERE NOT (taken OR done)"
        for (number,) in execute(take + " RETURNING tries"):
            with transaction() as db:
                if self.finish(db, number):
                    db.execute("INSERT INTO effects VALUES (%s)", [number])

    def finish(self, db, number):
        return db.execute("UPDATE jobs SET done = true").rowcount

    @action
    def Expire(self):
        execute("UPDATE jobs SET taken = false")

    def observe(self):
        return {"effects": len(execute("SELECT try FROM effects"))}


class JobQueueFixed(JobQueue):
    def finish(self, db, number):
        update = "UPDATE jobs SET done = true WHERE tries = %s AND NOT done"
        return db.execute(update, [number]).rowcount


class Leader(Driver, spec="specs/leader.spec"):
    not_checked = ("lines",)

    def setup(self):
        create(lease="token int", storage="token int")
        execute("INSERT INTO lease VALUES (0); INSERT INTO storage VALUES (0)")

    @action
    def TakeOver(self):  # from a leader whose lease has expired
        [(token,)] = execute("UPDATE lease SET token = token + 1 RETURNING token")
        self.write(token)

    def write(self, token):
        if execute("SELECT 1 FROM lease WHERE token = %s", token):
            execute("UPDATE storage SET token = %s", token)

    def observe(self):
        [(term, written)] = execute("SELECT lease.token, storage.token FROM lease, storage")
        return {"term": term % 8, "written": written % 8}


class LeaderFixed(Leader):
    def write(self, token):
        execute("UPDATE storage SET token = %s WHERE token <= %s", token, token)


class OutboxForgotten(Driver, spec="specs/outbox.spec"):
    """The events are in memory."""

    not_checked = ("lines", "variable:orders")

    def setup(self):
        key = "id text PRIMARY KEY"
        create(orders=key, outbox=key, handled=key, mails="id text")
        self.events = []

    @action
    def Place(self, order):
        with transaction() as db:
            insert = "INSERT INTO orders VALUES (%s) ON CONFLICT DO NOTHING"
            if db.execute(insert, [order]).rowcount:
                self.store_event(db, order)

    def store_event(self, db, order):
        self.events.append(order)

    @action
    def Publish(self):
        while self.events:
            self.mail(self.events.pop())

    def mail(self, order):
        execute("INSERT INTO mails VALUES (%s)", order)

    @action
    def Restart(self):
        self.events.clear()

    def observe(self):
        mails = execute("SELECT id FROM mails")
        return {"mails": {order: mails.count((order,)) for order in self.sort("Order")}}


class Outbox(OutboxForgotten):
    """The events are stored with the order, and may be published twice."""

    def store_event(self, db, order):
        db.execute("INSERT INTO outbox VALUES (%s)", [order])

    @action
    def Publish(self):
        for (order,) in execute("SELECT id FROM outbox"):
            self.mail(order)
            execute("DELETE FROM outbox WHERE id = %s", order)


class OutboxFixed(Outbox):
    def mail(self, order):
        with transaction() as db:
            insert = "INSERT INTO handled VALUES (%s) ON CONFLICT DO NOTHING"
            if db.execute(insert, [order]).rowcount:
                db.execute("INSERT INTO mails VALUES (%s)", [order])


class Pipeline(Driver, spec="specs/pipeline.spec"):
    not_checked = ("lines",)
    limit = 4

    def setup(self):
        self.unchecked, self.checked = queue.Queue(1), queue.Queue(1)
        self.in_flight = threading.Semaphore(self.limit)
        threading.Thread(target=self.check, daemon=True).start()
        threading.Thread(target=self.pack, daemon=True).start()

    def check(self):
        while True:
            self.checked.put(self.unchecked.get())

    def pack(self):
        while True:
            shipped, is_broken = self.checked.get()
            if is_broken:
                self.unchecked.put((shipped, False))
            else:
                self.in_flight.release()
                shipped.put(1)

    @action
    def Order(self, size):
        shipped = queue.Queue()
        for number in range(size):
            self.in_flight.acquire()
            self.unchecked.put((shipped, number == 0))  # the first job fails once
        return sum(shipped.get() for _ in range(size))


class PipelineFixed(Pipeline):
    limit = 3


class Saga(Driver, spec="specs/saga.spec"):
    not_checked = ("lines", "variable:cancelled")

    def setup(self):
        create(bookings="trip text PRIMARY KEY, cancelled bool")

    @action
    def Book(self, trip):
        execute("INSERT INTO bookings VALUES (%s, false) ON CONFLICT DO NOTHING", trip)

    @action
    def Cancel(self, trip):
        execute("UPDATE bookings SET cancelled = true WHERE trip = %s", trip)

    def observe(self):
        return {"booked": {t for (t,) in execute("SELECT trip FROM bookings WHERE NOT cancelled")}}


class SagaFixed(Saga):
    @action
    def Cancel(self, trip):
        tombstone = "INSERT INTO bookings VALUES (%s, true)"
        execute(tombstone + " ON CONFLICT (trip) DO UPDATE SET cancelled = true", trip)
