"""A WebSocket client that sends exactly what it is told. Python's standard library only."""
import json
import socket
import struct

from real_processes import PATIENCE_SECONDS, expect


class StreamSocket:
    def __init__(self, address, tls=None, **headers):
        host, port = address.rsplit(":", 1)
        self.socket = socket.create_connection((host, int(port)), timeout=PATIENCE_SECONDS)
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_hostname="localhost")
        fields = {"Host": address, "Connection": "Upgrade", "Upgrade": "websocket", "Sec-WebSocket-Version": "13",
                  "Sec-WebSocket-Key": "A" * 22 + "==", **{name.replace("_", "-"): headers[name] for name in headers}}
        head = "".join(f"{name}: {value}\r\n" for name, value in fields.items())
        self.socket.sendall(f"GET /api/v1/stream HTTP/1.1\r\n{head}\r\n".encode())
        self.file = self.socket.makefile("rb")
        self.status = int(self.file.readline().split()[1])
        while self.file.readline().strip():
            pass
        self.seq = 0
        self.tables = {}

    def send(self, payload, opcode=1):
        data = payload if isinstance(payload, bytes) else json.dumps(payload).encode()
        self.socket.sendall(bytes([0x80 | opcode]) + self.length_of(data) + bytes(4) + data)

    @staticmethod
    def length_of(data):
        return bytes([0x80 | len(data)]) if len(data) < 126 else struct.pack("!BH", 0xFE, len(data))

    def receive(self):
        """The next message; a close frame is {"closed": CODE}."""
        first, length = self.file.read(2)
        if length >= 126:
            length = int.from_bytes(self.file.read(2 if length == 126 else 8), "big")
        data = self.file.read(length)
        if first & 15 == 8:
            return {"closed": int.from_bytes(data[:2], "big")}
        if first & 15 == 9:
            self.send(data, 10)
            return self.receive()
        message = json.loads(data)
        self.seq += 1
        expect(message["seq"] == self.seq, f"message {message['seq']} came as number {self.seq}")
        if "rows" in message:
            rows = self.tables[message["id"]] if message["type"] == "delta" else {}
            rows.update(message["rows"])
            self.tables[message["id"]] = {key: rows[key] for key in rows if key not in message.get("removed", ())}
        return message

    def until(self, what, holds):
        """The first message after which `holds(message)`. Ticks come twice a second."""
        ticks = 0
        while not holds(message := self.receive()):
            ticks += message.get("type") == "tick"
            expect(ticks < 2 * PATIENCE_SECONDS and "closed" not in message, f"never came true: {what}: {self.tables}")
        return message

    def close(self):
        self.file.close()
        self.socket.close()
