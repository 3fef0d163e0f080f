"""connections."""
from ..model import Area

AREA = Area("connections")
