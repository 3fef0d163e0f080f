cafnode_module(sim_wire
  HEADERS http_text.hpp listener.hpp socket_line.hpp tls_identity.hpp transport.hpp ws_frame.hpp ws_handshake.hpp
  SOURCES http_text.cpp listener.cpp socket_line.cpp tls_identity.cpp transport.cpp ws_frame.cpp ws_handshake.cpp
  DEPS cafnode::base cafnode::sim_line Boost::headers fmt::fmt OpenSSL::SSL OpenSSL::Crypto)
