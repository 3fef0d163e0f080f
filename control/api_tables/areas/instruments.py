"""instruments."""
from ..model import Area

AREA = Area("instruments")
