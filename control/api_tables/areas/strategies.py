"""strategies."""
from ..model import Area

AREA = Area("strategies")
