"""config."""
from ..model import Area

AREA = Area("config")
