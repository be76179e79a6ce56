"""Writes numbers with librdkafka until stdin ends, and reads them in a group. Prints "written N" and "read N"."""
import sys
import threading
import time

from confluent_kafka import Consumer, Producer

servers, topic = sys.argv[1:]
common = {"bootstrap.servers": servers, "log_level": 0}
consumer = Consumer({**common, "group.id": topic, "auto.offset.reset": "earliest"})
consumer.subscribe([topic])
producer = Producer({**common, "enable.idempotence": True, "linger.ms": 0})
seen = set()
is_ending = threading.Event()
threading.Thread(target=lambda: (sys.stdin.read(), is_ending.set()), daemon=True).start()


def print_delivery(error, message):
    print(f"written {message.value().decode()}" if error is None else f"failed {error}", flush=True)


def read(seconds):
    message = consumer.poll(seconds)
    if message is not None and not message.error():
        number = message.value().decode()
        print(f"read {number}", flush=True)
        seen.add(number)


sent = 0
while not is_ending.is_set():
    sent += 1
    producer.produce(topic, str(sent), on_delivery=print_delivery)
    producer.poll(0)
    until = time.monotonic() + 0.03
    while time.monotonic() < until:
        read(0.01)
while len(seen) < sent or len(producer) > 0:
    producer.poll(0)
    read(0.1)
consumer.close()
