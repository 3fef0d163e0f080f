"""A relay in front of the simulator that fails or swallows chosen requests, by REST and on sockets."""
import contextlib
import re
import socket
import struct
import threading

UNAVAILABLE = b"HTTP/1.1 503 Service Unavailable\r\nContent-Length: 4\r\n\r\ndown"
TEXT = 0x81


def read_exactly(stream, count):
    if len(data := stream.read(count)) != count:
        raise EOFError
    return data


def read_head(stream):
    head = b""
    while not head.endswith(b"\r\n\r\n"):
        head += read_exactly(stream, 1)
    return head


def read_frame(stream):
    """Its bytes as they came, and its text."""
    raw = read_exactly(stream, 2)
    size = raw[1] & 0x7f
    if size >= 126:
        raw += read_exactly(stream, 2 if size == 126 else 8)
        size = int.from_bytes(raw[2:], "big")
    mask = read_exactly(stream, 4) if raw[1] & 0x80 else b""
    payload = read_exactly(stream, size)
    plain = bytes(byte ^ mask[place % 4] for place, byte in enumerate(payload)) if mask else b""
    return raw + mask + payload, plain.decode(errors="replace")


class Relay:
    """`judge` gets the text of a frame, or the first line of an HTTP request or an upgrade.

    It returns None to pass that on, "" to swallow it, or the frame that answers it. HTTP is answered with 503.
    """

    def __init__(self, port):
        self.judge, self.exchange_port = lambda request: None, port
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.url = {"host": "127.0.0.1", "port": self.listener.getsockname()[1], "tls": False}
        self.start(self.accept)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.listener.close()

    def start(self, work, *ends):
        def run():
            with contextlib.suppress(OSError, EOFError):
                work(*ends)
            for end in ends[:2]:
                with contextlib.suppress(OSError):
                    end.shutdown(socket.SHUT_RDWR)
        threading.Thread(target=run, daemon=True).start()

    def accept(self):
        while True:
            client = self.listener.accept()[0]
            exchange = socket.create_connection(("127.0.0.1", self.exchange_port))
            for end in (client, exchange):
                end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            self.start(self.pass_requests, client, exchange)

    def pass_requests(self, client, exchange):
        stream, writing, is_passing_answers = client.makefile("rb"), threading.Lock(), False
        while True:
            head = read_head(stream)
            length = re.search(rb"(?i)content-length: (\d+)", head)
            body = read_exactly(stream, int(length[1]) if length else 0)
            is_upgrade = b"websocket" in head.lower()
            if (answer := self.judge(head.decode().splitlines()[0])) is not None:
                client.sendall(UNAVAILABLE if answer else b"")
                continue
            if not is_passing_answers:
                is_passing_answers = True
                self.start(self.pass_frames if is_upgrade else self.pass_bytes, exchange, client, writing)
            exchange.sendall(head + body)
            while is_upgrade:
                raw, text = read_frame(stream)
                if (answer := self.judge(text)) is None:
                    exchange.sendall(raw)
                elif answer:
                    size = bytes([len(answer)]) if len(answer) < 126 else struct.pack("!BH", 126, len(answer))
                    with writing:
                        client.sendall(bytes([TEXT]) + size + answer.encode())

    @staticmethod
    def pass_bytes(exchange, client, _):
        while data := exchange.recv(65536):
            client.sendall(data)

    @staticmethod
    def pass_frames(exchange, client, writing):
        stream = exchange.makefile("rb")
        client.sendall(read_head(stream))
        while True:
            raw = read_frame(stream)[0]
            with writing:
                client.sendall(raw)
