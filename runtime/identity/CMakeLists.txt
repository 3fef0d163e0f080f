# Who a node is: names, certificates, and the TLS of links between nodes. Pure but for key_files, link_tls_source (which
# looks at files) and link_handshake (which is given a socket).
cafnode_module(identity COLD
  HEADERS certificate.hpp credential.hpp fault.hpp issuing.hpp key_files.hpp link_handshake.hpp link_tls.hpp
          node_name.hpp server_certificate.hpp trust.hpp
          trial_cluster.hpp
  SOURCES certificate.cpp credential.cpp issuing.cpp key_files.cpp link_handshake.cpp link_tls.cpp node_name.cpp
          openssl_types.cpp peer_question.cpp server_certificate.cpp trust.cpp
          trial_cluster.cpp
  DEPS cafnode::base
  PRIVATE_DEPS OpenSSL::SSL OpenSSL::Crypto fmt::fmt)
