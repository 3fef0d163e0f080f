"""dashboard."""
from ..model import Area

AREA = Area("dashboard")
