"""The least that a client of the gateway can do, with nothing but the websockets package."""
import hashlib
import hmac
import itertools
import json
import secrets
import time
from typing import Any

from cafnode.connection import TAKES_PROXY, connect

from .model import NotMeasured


class BareSession:
    def __init__(self, socket: Any) -> None:
        self._socket, self._ids = socket, itertools.count(1)

    @classmethod
    async def open(cls, url: str) -> "BareSession":
        return cls(await connect(url, compression=None, ping_interval=None, max_queue=None, max_size=None,
                                 **({"proxy": None} if TAKES_PROXY else {})))

    async def log_in(self, key: str, secret: str, **params: Any) -> Any:
        now, nonce = time.time_ns() // 1_000_000, secrets.token_hex(8)
        signature = hmac.new(secret.encode(), f"{now}\n{nonce}\n".encode(), hashlib.sha256).hexdigest()
        return await self.call("login", key=key, timestamp_ms=now, nonce=nonce, signature=signature, api_version=2,
                               **params)

    async def call(self, method: str, /, **params: Any) -> Any:
        number = next(self._ids)
        await self._socket.send(json.dumps({"jsonrpc": "2.0", "id": number, "method": method, "params": params}))
        while (message := json.loads(await self._socket.recv())).get("id") != number:
            pass
        if "error" in message:
            raise NotMeasured(str(message["error"]))
        return message["result"]

    async def close(self) -> None:
        await self._socket.close()
