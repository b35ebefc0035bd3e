// The protobuf definitions of CSI, DRA and plugin registration. Only test drivers use them; the kubelet has its own.
import protobuf from 'protobufjs';

const csi = `
syntax = "proto3";
package csi.v1;

service Identity {
  rpc GetPluginInfo (Nothing) returns (GetPluginInfoResponse);
  rpc Probe (Nothing) returns (Nothing);
}

service Node {
  rpc NodeStageVolume (NodeStageVolumeRequest) returns (Nothing);
  rpc NodeUnstageVolume (NodeUnstageVolumeRequest) returns (Nothing);
  rpc NodePublishVolume (NodePublishVolumeRequest) returns (Nothing);
  rpc NodeUnpublishVolume (NodeUnpublishVolumeRequest) returns (Nothing);
  rpc NodeExpandVolume (NodeExpandVolumeRequest) returns (NodeExpandVolumeResponse);
  rpc NodeGetCapabilities (Nothing) returns (NodeGetCapabilitiesResponse);
  rpc NodeGetInfo (Nothing) returns (NodeGetInfoResponse);
}

message Nothing {}
message GetPluginInfoResponse { string name = 1; string vendor_version = 2; }

message VolumeCapability {
  message BlockVolume {}
  message MountVolume { string fs_type = 1; repeated string mount_flags = 2; string volume_mount_group = 3; }
  message AccessMode {
    enum Mode {
      UNKNOWN = 0; SINGLE_NODE_WRITER = 1; SINGLE_NODE_READER_ONLY = 2;
      MULTI_NODE_READER_ONLY = 3; MULTI_NODE_SINGLE_WRITER = 4; MULTI_NODE_MULTI_WRITER = 5;
    }
    Mode mode = 1;
  }
  oneof access_type { BlockVolume block = 1; MountVolume mount = 2; }
  AccessMode access_mode = 3;
}

message NodeStageVolumeRequest {
  string volume_id = 1;
  map<string, string> publish_context = 2;
  string staging_target_path = 3;
  VolumeCapability volume_capability = 4;
  map<string, string> secrets = 5;
  map<string, string> volume_context = 6;
}
message NodeUnstageVolumeRequest { string volume_id = 1; string staging_target_path = 2; }
message NodePublishVolumeRequest {
  string volume_id = 1;
  map<string, string> publish_context = 2;
  string staging_target_path = 3;
  string target_path = 4;
  VolumeCapability volume_capability = 5;
  bool readonly = 6;
  map<string, string> secrets = 7;
  map<string, string> volume_context = 8;
}
message NodeUnpublishVolumeRequest { string volume_id = 1; string target_path = 2; }

message CapacityRange { int64 required_bytes = 1; int64 limit_bytes = 2; }
message NodeExpandVolumeRequest {
  string volume_id = 1;
  string volume_path = 2;
  CapacityRange capacity_range = 3;
  string staging_target_path = 4;
  VolumeCapability volume_capability = 5;
}
message NodeExpandVolumeResponse { int64 capacity_bytes = 1; }

message NodeGetCapabilitiesResponse { repeated NodeServiceCapability capabilities = 1; }
message NodeServiceCapability {
  message RPC { enum Type { UNKNOWN = 0; STAGE_UNSTAGE_VOLUME = 1; EXPAND_VOLUME = 3; } Type type = 1; }
  oneof type { RPC rpc = 1; }
}
message NodeGetInfoResponse { string node_id = 1; int64 max_volumes_per_node = 2; Topology accessible_topology = 3; }
message Topology { map<string, string> segments = 1; }
`;

const registration = `
syntax = "proto3";
package pluginregistration;

service Registration {
  rpc GetInfo (InfoRequest) returns (PluginInfo);
  rpc NotifyRegistrationStatus (RegistrationStatus) returns (RegistrationStatusResponse);
}
message InfoRequest {}
message PluginInfo { string type = 1; string name = 2; string endpoint = 3; repeated string supported_versions = 4; }
message RegistrationStatus { bool plugin_registered = 1; string error = 2; }
message RegistrationStatusResponse {}
`;

const dra = `
syntax = "proto3";
package k8s.io.kubelet.pkg.apis.dra.v1;

service DRAPlugin {
  rpc NodePrepareResources (Request) returns (Response);
  rpc NodeUnprepareResources (Request) returns (Response);
}
message Claim { string namespace = 1; string uid = 2; string name = 3; }
message Request { repeated Claim claims = 1; }
message Device { repeated string request_names = 1; string pool_name = 2; string device_name = 3; }
message Result { repeated Device devices = 1; }
message Response { map<string, Result> claims = 1; }
`;

export const storageInterface = new protobuf.Root();
protobuf.parse(csi, storageInterface);
protobuf.parse(registration, storageInterface);
protobuf.parse(dra, storageInterface);
storageInterface.resolveAll();
