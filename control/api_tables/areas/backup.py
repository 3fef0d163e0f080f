"""Taking a backup, and reading it."""
from ..common import IGNORED_TIMEOUT
from ..model import BOOLEAN, INTEGER, TEXT, Area, Field, Media, Object, Route, optional

BACKUP_TAKEN = Object(
    "backup_taken", "A backup that the node holds for reading.",
    Field("id", INTEGER, "names the backup in `POST /backup/read`"),
    optional("history_trouble", TEXT, "why the node cannot write its history, so the backup lacks the newest rows"))

AREA = Area("Backups", (
    Route("POST /api/v1/backup", "operate", "post_backup",
          "Takes a [backup](../guides/backup.md#backup-and-restore).", {200: BACKUP_TAKEN},
          query=(IGNORED_TIMEOUT,
                 optional("history", BOOLEAN, "includes the history; the file then has format 2 instead of 1")),
          notes="A backup holds the secrets of strategy keys, so over TCP the route returns 403 `socket_only`. The "
                "node holds one backup, for at least a minute after the last read. A new backup replaces it. 409 "
                "`busy` means that another backup is being taken. 409 `no_backup` says why none can be taken."),
    Route("POST /api/v1/backup/read", "operate", "post_backup", "Returns the next part of a backup's file.",
          {200: Media("application/octet-stream", "the next bytes; an empty body ends the file")},
          query=(Field("id", INTEGER, "the `id` from `POST /backup`"),
                 Field("offset", INTEGER, "how many bytes have been read so far")),
          notes="Read the parts in order, and each part once: any other `offset` gets 400. 409 `backup_gone` means "
                "that the node no longer holds the backup. Over TCP the route returns 403 `socket_only`."),
))
