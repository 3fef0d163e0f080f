"""chaos."""
from ..model import Area

AREA = Area("chaos")
