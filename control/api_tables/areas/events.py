"""events."""
from ..model import Area

AREA = Area("events")
