"""What a request can fail with."""
from typing import Any

UNKNOWN_CODE = 2
NOT_LOGGED_IN_CODE = 3


class Error(Exception):
    """`reason` is a word for programs, such as limit_position; `sent` says whether the exchange got the request."""

    def __init__(self, reason: str, text: str, sent: str = "no") -> None:
        super().__init__(f"{reason}: {text}")
        self.reason, self.text, self.sent = reason, text, sent
        self.id: str | None = None  # of the order, after a place or an edit


class Refused(Error):
    """Nothing has changed."""


class KeyLost(Refused):
    """The lease of an exclusive key has ended, and another copy may trade by now."""


class Unknown(Error):
    """The request may have been carried out. The order events will tell; repeating it with the same ID is safe."""


class LoginFailed(Error):
    """The key is wrong or revoked, or no node can be reached at the start."""


class Disconnected(Exception):
    """The socket closed before the response came. The client handles it; strategies never see it."""


def error_from(fields: dict[str, Any]) -> Error:
    """From the error object of a JSON-RPC response."""
    data = fields.get("data", {})
    kind = {UNKNOWN_CODE: Unknown, NOT_LOGGED_IN_CODE: LoginFailed}.get(fields["code"], Refused)
    return kind(data.get("reason", "other"), fields["message"], data.get("sent", "no"))
