; made from a3706de90399c14f1a34b89ae85db7a43b287e2b312960738023e227385e7cfa
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
declare ptr @llvm.frameaddress.p0(i32 immarg)
define i64 @run(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 40
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = icmp eq i64 %5, 0
  br i1 %6, label %7, label %58
7:
  %8 = add i64 %0, 32
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = add i64 %10, 64
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = icmp eq i64 %13, 0
  br i1 %14, label %16, label %15
15:
  store i64 2, ptr %4, align 8
  br label %58
16:
  %17 = shl nsw i64 %1, 7
  %18 = add i64 %0, 2097688
  %19 = add i64 %18, %17
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = add nsw i64 %21, 1
  store i64 %22, ptr %20, align 8
  %23 = add i64 %0, 384
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = shl i64 %1, 3
  %27 = add i64 %25, %26
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = add i64 %0, 48
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = icmp eq i64 %29, 0
  br i1 %33, label %52, label %34
34:
  %35 = add i64 %0, 120
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = icmp slt i64 %32, %37
  br i1 %38, label %39, label %52
39:
  %40 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %41 = ptrtoint ptr %40 to i64
  %42 = add i64 %0, 128
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = icmp slt i64 %44, %41
  br i1 %45, label %46, label %52
46:
  %47 = inttoptr i64 %29 to ptr
  %48 = tail call i64 %47(i64 %0)
  %49 = load i64, ptr %4, align 8
  %50 = icmp eq i64 %49, 1
  br i1 %50, label %51, label %58
51:
  store i64 %32, ptr %31, align 8
  br label %52
52:
  store i64 2, ptr %4, align 8
  %53 = add i64 %10, 240
  %54 = inttoptr i64 %53 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = inttoptr i64 %55 to ptr
  %57 = tail call i64 %56(i64 %0, i64 %1)
  br label %58
58:
  %59 = phi i64 [ %57, %52 ], [ 0, %15 ], [ 0, %2 ], [ %48, %46 ]
  ret i64 %59
}
define i64 @retry(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = add i64 %0, 40
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = icmp ne i64 %6, 0
  %8 = and i64 %6, 4
  %9 = icmp eq i64 %8, 0
  %10 = and i1 %7, %9
  br i1 %10, label %35, label %11
11:
  %12 = shl nsw i64 %1, 7
  %13 = add i64 %0, 2097752
  %14 = add i64 %13, %12
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = add nsw i64 %16, 1
  store i64 %17, ptr %15, align 8
  store i64 0, ptr %5, align 8
  %18 = add i64 %0, 48
  %19 = inttoptr i64 %18 to ptr
  store i64 %2, ptr %19, align 8
  %20 = add i64 %0, 384
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = add i64 %0, 32
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = add i64 %25, 224
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 8
  store i64 %28, ptr %21, align 8
  %29 = shl i64 %1, 3
  %30 = add i64 %28, %29
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = inttoptr i64 %32 to ptr
  %34 = tail call i64 %33(i64 %0)
  store i64 %22, ptr %21, align 8
  br label %35
35:
  %36 = phi i64 [ %34, %11 ], [ 0, %3 ]
  ret i64 %36
}
define noundef i64 @retry_steps(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 40
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = icmp ne i64 %5, 0
  %7 = and i64 %5, 4
  %8 = icmp eq i64 %7, 0
  %9 = and i1 %6, %8
  br i1 %9, label %17, label %10
10:
  %11 = shl nsw i64 %1, 7
  %12 = add i64 %0, 2097752
  %13 = add i64 %12, %11
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add nsw i64 %15, 1
  store i64 %16, ptr %14, align 8
  store i64 8, ptr %4, align 8
  br label %17
17:
  ret i64 0
}
define i64 @remember(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = icmp eq i64 %2, 0
  br i1 %8, label %9, label %38
9:
  %10 = add i64 %0, 32
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = add i64 %12, 232
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = shl i64 %1, 3
  %17 = add i64 %15, %16
  %18 = inttoptr i64 %17 to ptr
  %19 = load atomic i64, ptr %18 acquire, align 8
  %20 = icmp eq i64 %19, 0
  br i1 %20, label %21, label %32
21:
  %22 = add i64 %0, 88
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = inttoptr i64 %24 to ptr
  %26 = tail call i64 %25(i64 %0, i64 %1)
  %27 = add i64 %0, 40
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = icmp eq i64 %29, 0
  br i1 %30, label %31, label %575
31:
  store atomic i64 %26, ptr %18 release, align 8
  br label %32
32:
  %33 = phi i64 [ %26, %31 ], [ %19, %9 ]
  %34 = add nsw i64 %0, 2097664
  %35 = shl nsw i64 %1, 7
  %36 = add nsw i64 %34, %35
  %37 = inttoptr i64 %36 to ptr
  store i64 %33, ptr %37, align 8
  br label %575
38:
  %39 = add nsw i64 %0, 2097664
  %40 = shl nsw i64 %1, 7
  %41 = add nsw i64 %39, %40
  %42 = add i64 %41, 32
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = icmp sgt i64 %44, 0
  %46 = and i64 %44, 63
  %47 = icmp eq i64 %46, 0
  %48 = and i1 %45, %47
  br i1 %48, label %49, label %84
49:
  %50 = add i64 %0, 32
  %51 = inttoptr i64 %50 to ptr
  %52 = load i64, ptr %51, align 8
  %53 = add i64 %52, 176
  %54 = inttoptr i64 %53 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = add i64 %52, 184
  %57 = inttoptr i64 %56 to ptr
  %58 = load i64, ptr %57, align 8
  %59 = add i64 %0, 160
  %60 = inttoptr i64 %55 to ptr
  %61 = tail call i64 %60(i64 %58, i64 %59)
  %62 = inttoptr i64 %59 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = add i64 %0, 168
  %65 = inttoptr i64 %64 to ptr
  %66 = load i64, ptr %65, align 8
  %67 = load i64, ptr %51, align 8
  %68 = add i64 %67, 176
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = add i64 %67, 184
  %72 = inttoptr i64 %71 to ptr
  %73 = load i64, ptr %72, align 8
  %74 = inttoptr i64 %70 to ptr
  %75 = tail call i64 %74(i64 %73, i64 %59)
  %76 = load i64, ptr %62, align 8
  %77 = mul nsw i64 %76, 1000000000
  %78 = load i64, ptr %65, align 8
  %79 = add nsw i64 %77, %78
  %80 = shl nsw i64 %79, 1
  %81 = mul i64 %63, -1000000000
  %82 = sub i64 %81, %66
  %83 = add i64 %82, %80
  br label %84
84:
  %85 = phi i64 [ %83, %49 ], [ 0, %38 ]
  %86 = icmp eq i64 %2, 4
  %87 = xor i64 %3, -7046029254386353131
  %88 = zext i64 %87 to i128
  %89 = xor i64 %4, -2960836687051489901
  %90 = zext i64 %89 to i128
  %91 = mul nuw i128 %90, %88
  br i1 %86, label %515, label %526
92:
  %93 = phi i64 [ %529, %526 ], [ %525, %515 ]
  %94 = add i64 %0, 344
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = icmp eq i64 %96, 0
  br i1 %97, label %155, label %98
98:
  %99 = add i64 %41, 80
  %100 = inttoptr i64 %99 to ptr
  %101 = load i64, ptr %100, align 8
  %102 = icmp sgt i64 %101, -1
  %103 = and i64 %93, 139611588448485376
  %104 = icmp eq i64 %103, 0
  %105 = select i1 %102, i1 true, i1 %104
  br i1 %105, label %530, label %155
106:
  %107 = inttoptr i64 %546 to ptr
  %108 = load atomic i64, ptr %107 acquire, align 8
  %109 = add i64 %546, 32
  %110 = inttoptr i64 %109 to ptr
  %111 = load atomic i64, ptr %110 acquire, align 8
  %112 = and i64 %108, 524287
  %113 = xor i64 %112, %1
  %114 = and i64 %111, 4294967295
  %115 = xor i64 %114, %6
  %116 = or i64 %115, %113
  %117 = add i64 %546, 8
  %118 = inttoptr i64 %117 to ptr
  %119 = load atomic i64, ptr %118 acquire, align 8
  %120 = xor i64 %119, %3
  %121 = or i64 %116, %120
  %122 = add i64 %546, 16
  %123 = inttoptr i64 %122 to ptr
  %124 = load atomic i64, ptr %123 acquire, align 8
  %125 = xor i64 %124, %4
  %126 = or i64 %121, %125
  %127 = add i64 %546, 24
  %128 = inttoptr i64 %127 to ptr
  %129 = load atomic i64, ptr %128 acquire, align 8
  %130 = xor i64 %129, %5
  %131 = or i64 %126, %130
  %132 = load atomic i64, ptr %107 acquire, align 8
  %133 = xor i64 %132, %108
  %134 = or i64 %131, %133
  %135 = add i64 %41, 72
  %136 = inttoptr i64 %135 to ptr
  %137 = load i64, ptr %136, align 8
  %138 = icmp eq i64 %137, 0
  br i1 %138, label %147, label %139
139:
  %140 = icmp eq i64 %134, 0
  %141 = add nsw i64 %137, -80
  %142 = select i1 %140, i64 %141, i64 -80
  %143 = load i64, ptr %100, align 8
  %144 = add nsw i64 %143, %142
  %145 = tail call i64 @llvm.smax.i64(i64 %144, i64 -8192)
  %146 = tail call i64 @llvm.smin.i64(i64 %145, i64 8192)
  store i64 %146, ptr %100, align 8
  br label %147
147:
  %148 = icmp ne i64 %134, 0
  %149 = lshr i64 %111, 32
  %150 = icmp eq i64 %149, 0
  %151 = select i1 %148, i1 true, i1 %150
  br i1 %151, label %155, label %152
152:
  %153 = add i64 %0, 40
  %154 = inttoptr i64 %153 to ptr
  br label %211
155:
  %156 = phi i1 [ true, %92 ], [ false, %147 ], [ true, %530 ], [ true, %98 ]
  %157 = phi i64 [ 0, %92 ], [ %546, %147 ], [ 0, %530 ], [ 0, %98 ]
  %158 = add i64 %0, 40
  %159 = inttoptr i64 %158 to ptr
  %160 = load i64, ptr %159, align 8
  %161 = icmp eq i64 %160, 0
  br i1 %161, label %162, label %575
162:
  %163 = add i64 %0, 32
  %164 = inttoptr i64 %163 to ptr
  %165 = load i64, ptr %164, align 8
  %166 = add i64 %165, 64
  %167 = inttoptr i64 %166 to ptr
  %168 = load i64, ptr %167, align 8
  %169 = icmp eq i64 %168, 0
  br i1 %169, label %171, label %170
170:
  store i64 2, ptr %159, align 8
  br label %575
171:
  %172 = add i64 %41, 24
  %173 = inttoptr i64 %172 to ptr
  %174 = load i64, ptr %173, align 8
  %175 = add nsw i64 %174, 1
  store i64 %175, ptr %173, align 8
  %176 = add i64 %0, 384
  %177 = inttoptr i64 %176 to ptr
  %178 = load i64, ptr %177, align 8
  %179 = shl i64 %1, 3
  %180 = add i64 %178, %179
  %181 = inttoptr i64 %180 to ptr
  %182 = load i64, ptr %181, align 8
  %183 = add i64 %0, 48
  %184 = inttoptr i64 %183 to ptr
  %185 = load i64, ptr %184, align 8
  %186 = icmp eq i64 %182, 0
  br i1 %186, label %205, label %187
187:
  %188 = add i64 %0, 120
  %189 = inttoptr i64 %188 to ptr
  %190 = load i64, ptr %189, align 8
  %191 = icmp slt i64 %185, %190
  br i1 %191, label %192, label %205
192:
  %193 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %194 = ptrtoint ptr %193 to i64
  %195 = add i64 %0, 128
  %196 = inttoptr i64 %195 to ptr
  %197 = load i64, ptr %196, align 8
  %198 = icmp slt i64 %197, %194
  br i1 %198, label %199, label %205
199:
  %200 = inttoptr i64 %182 to ptr
  %201 = tail call i64 %200(i64 %0)
  %202 = load i64, ptr %159, align 8
  %203 = icmp eq i64 %202, 1
  br i1 %203, label %204, label %218
204:
  store i64 %185, ptr %184, align 8
  br label %205
205:
  store i64 2, ptr %159, align 8
  %206 = add i64 %165, 240
  %207 = inttoptr i64 %206 to ptr
  %208 = load i64, ptr %207, align 8
  %209 = inttoptr i64 %208 to ptr
  %210 = tail call i64 %209(i64 %0, i64 %1)
  br label %211
211:
  %212 = phi ptr [ %159, %205 ], [ %154, %152 ]
  %213 = phi i1 [ %156, %205 ], [ false, %152 ]
  %214 = phi i64 [ %157, %205 ], [ %546, %152 ]
  %215 = phi i1 [ true, %205 ], [ false, %152 ]
  %216 = phi i64 [ %210, %205 ], [ %149, %152 ]
  %217 = load i64, ptr %212, align 8
  br label %218
218:
  %219 = phi i64 [ %217, %211 ], [ %202, %199 ]
  %220 = phi i1 [ %213, %211 ], [ %156, %199 ]
  %221 = phi i64 [ %214, %211 ], [ %157, %199 ]
  %222 = phi i1 [ %215, %211 ], [ true, %199 ]
  %223 = phi i64 [ %216, %211 ], [ %201, %199 ]
  %224 = icmp eq i64 %219, 0
  br i1 %224, label %225, label %575
225:
  %226 = icmp eq i64 %85, 0
  br i1 %226, label %254, label %227
227:
  %228 = add i64 %0, 32
  %229 = inttoptr i64 %228 to ptr
  %230 = load i64, ptr %229, align 8
  %231 = add i64 %230, 176
  %232 = inttoptr i64 %231 to ptr
  %233 = load i64, ptr %232, align 8
  %234 = add i64 %230, 184
  %235 = inttoptr i64 %234 to ptr
  %236 = load i64, ptr %235, align 8
  %237 = add i64 %0, 160
  %238 = inttoptr i64 %233 to ptr
  %239 = tail call i64 %238(i64 %236, i64 %237)
  %240 = inttoptr i64 %237 to ptr
  %241 = load i64, ptr %240, align 8
  %242 = mul nsw i64 %241, 1000000000
  %243 = add i64 %0, 168
  %244 = inttoptr i64 %243 to ptr
  %245 = load i64, ptr %244, align 8
  %246 = sub i64 %245, %85
  %247 = add i64 %246, %242
  %248 = tail call i64 @llvm.smax.i64(i64 %247, i64 1)
  %249 = tail call i64 @llvm.umin.i64(i64 %248, i64 20000)
  %250 = add i64 %41, 48
  %251 = inttoptr i64 %250 to ptr
  %252 = load i64, ptr %251, align 8
  %253 = add nsw i64 %249, %252
  store i64 %253, ptr %251, align 8
  br i1 %222, label %548, label %278
254:
  %255 = xor i1 %222, true
  %256 = or i1 %220, %255
  br i1 %256, label %278, label %257
257:
  %258 = inttoptr i64 %221 to ptr
  %259 = load atomic i64, ptr %258 acquire, align 8
  %260 = and i64 %259, -262145
  %261 = or i64 %259, 262144
  %262 = cmpxchg ptr %258, i64 %260, i64 %261 acq_rel acquire, align 8
  %263 = extractvalue { i64, i1 } %262, 1
  br i1 %263, label %264, label %278
264:
  %265 = add i64 %221, 8
  %266 = inttoptr i64 %265 to ptr
  store atomic i64 %3, ptr %266 release, align 8
  %267 = add i64 %221, 16
  %268 = inttoptr i64 %267 to ptr
  store atomic i64 %4, ptr %268 release, align 8
  %269 = add i64 %221, 24
  %270 = inttoptr i64 %269 to ptr
  store atomic i64 %5, ptr %270 release, align 8
  %271 = shl i64 %223, 32
  %272 = or i64 %271, %6
  %273 = add i64 %221, 32
  %274 = inttoptr i64 %273 to ptr
  store atomic i64 %272, ptr %274 release, align 8
  %275 = and i64 %259, -524288
  %276 = add nsw i64 %275, 524288
  %277 = or i64 %276, %1
  store atomic i64 %277, ptr %258 release, align 8
  br label %278
278:
  %279 = load i64, ptr %43, align 8
  %280 = add nsw i64 %279, 1
  store i64 %280, ptr %43, align 8
  %281 = shl nsw i64 %2, 3
  %282 = mul nsw i64 %280, %281
  %283 = add i64 %41, 8
  %284 = inttoptr i64 %283 to ptr
  %285 = load i64, ptr %284, align 8
  %286 = shl nsw i64 %285, 1
  %287 = icmp sgt i64 %282, %286
  br i1 %287, label %288, label %469
288:
  %289 = icmp sgt i64 %279, 8190
  %290 = icmp eq i64 %285, 0
  %291 = or i1 %289, %290
  br i1 %291, label %410, label %292
292:
  %293 = add i64 %0, 152
  %294 = inttoptr i64 %293 to ptr
  %295 = load i64, ptr %294, align 8
  %296 = add i64 %0, 352
  %297 = inttoptr i64 %296 to ptr
  %298 = load i64, ptr %297, align 8
  %299 = icmp slt i64 %295, %298
  br i1 %299, label %410, label %469
300:
  %301 = shl nsw i64 %452, 2
  %302 = icmp sge i64 %443, %301
  br label %307
303:
  %304 = icmp sge i64 %443, %452
  %305 = icmp slt i64 %419, 1024
  %306 = select i1 %304, i1 true, i1 %305
  br label %307
307:
  %308 = phi i1 [ %302, %300 ], [ %306, %303 ]
  store i64 0, ptr %43, align 8
  store i64 0, ptr %437, align 8
  store i64 0, ptr %428, align 8
  %309 = load i64, ptr %421, align 8
  store i64 %309, ptr %424, align 8
  %310 = inttoptr i64 %41 to ptr
  %311 = load i64, ptr %310, align 8
  %312 = icmp eq i64 %311, 0
  br i1 %312, label %313, label %350
313:
  %314 = add i64 %0, 32
  %315 = inttoptr i64 %314 to ptr
  %316 = load i64, ptr %315, align 8
  %317 = load i64, ptr %284, align 8
  %318 = add nsw i64 %317, %281
  %319 = shl nsw i64 %2, 9
  %320 = tail call i64 @llvm.smin.i64(i64 %319, i64 65536)
  %321 = add i64 %0, 136
  %322 = inttoptr i64 %321 to ptr
  %323 = load i64, ptr %322, align 8
  %324 = add i64 %320, -1
  %325 = add i64 %324, %323
  %326 = sub i64 0, %320
  %327 = and i64 %325, %326
  %328 = or disjoint i64 %319, 64
  %329 = add i64 %327, %328
  %330 = add i64 %0, 144
  %331 = inttoptr i64 %330 to ptr
  %332 = load i64, ptr %331, align 8
  %333 = icmp sgt i64 %329, %332
  br i1 %333, label %464, label %334
334:
  store i64 %329, ptr %322, align 8
  %335 = load i64, ptr %454, align 8
  %336 = add i64 %335, %328
  store i64 %336, ptr %454, align 8
  store i64 %327, ptr %310, align 8
  %337 = mul i64 %2, 504
  store i64 %337, ptr %284, align 8
  %338 = icmp sgt i64 %318, 65535
  br i1 %338, label %339, label %464
339:
  %340 = add i64 %316, 152
  %341 = inttoptr i64 %340 to ptr
  %342 = load i64, ptr %341, align 8
  %343 = add i64 %316, 160
  %344 = inttoptr i64 %343 to ptr
  %345 = load i64, ptr %344, align 8
  %346 = inttoptr i64 %342 to ptr
  %347 = tail call i64 %346(i64 %0, i64 %318, i64 %345)
  %348 = load i64, ptr %454, align 8
  %349 = sub nsw i64 %348, %318
  store i64 %349, ptr %454, align 8
  br label %464
350:
  %351 = add i64 %41, 56
  %352 = inttoptr i64 %351 to ptr
  %353 = load i64, ptr %352, align 8
  %354 = icmp eq i64 %353, 0
  br i1 %354, label %356, label %355
355:
  store i64 %353, ptr %284, align 8
  store i64 0, ptr %352, align 8
  br label %464
356:
  br i1 %308, label %357, label %398
357:
  %358 = shl nsw i64 %419, 2
  %359 = add i64 %0, 32
  %360 = inttoptr i64 %359 to ptr
  %361 = load i64, ptr %360, align 8
  %362 = load i64, ptr %284, align 8
  %363 = add nsw i64 %362, %281
  %364 = mul nsw i64 %358, %281
  %365 = tail call i64 @llvm.smin.i64(i64 %364, i64 65536)
  %366 = add i64 %0, 136
  %367 = inttoptr i64 %366 to ptr
  %368 = load i64, ptr %367, align 8
  %369 = add i64 %365, -1
  %370 = add i64 %369, %368
  %371 = sub i64 0, %365
  %372 = and i64 %370, %371
  %373 = add i64 %364, %358
  %374 = add i64 %372, %373
  %375 = icmp sgt i64 %419, 1048576
  br i1 %375, label %464, label %376
376:
  %377 = add i64 %0, 144
  %378 = inttoptr i64 %377 to ptr
  %379 = load i64, ptr %378, align 8
  %380 = icmp sgt i64 %374, %379
  br i1 %380, label %464, label %381
381:
  store i64 %374, ptr %367, align 8
  %382 = load i64, ptr %454, align 8
  %383 = add i64 %382, %373
  store i64 %383, ptr %454, align 8
  store i64 %372, ptr %310, align 8
  %384 = sub nsw i64 %364, %281
  store i64 %384, ptr %284, align 8
  %385 = icmp sgt i64 %363, 65535
  br i1 %385, label %386, label %464
386:
  %387 = add i64 %361, 152
  %388 = inttoptr i64 %387 to ptr
  %389 = load i64, ptr %388, align 8
  %390 = add nsw i64 %311, %0
  %391 = add i64 %361, 160
  %392 = inttoptr i64 %391 to ptr
  %393 = load i64, ptr %392, align 8
  %394 = inttoptr i64 %389 to ptr
  %395 = tail call i64 %394(i64 %390, i64 %363, i64 %393)
  %396 = load i64, ptr %454, align 8
  %397 = sub nsw i64 %396, %363
  store i64 %397, ptr %454, align 8
  br label %464
398:
  %399 = mul nsw i64 %435, %426
  %400 = add nsw i64 %426, %280
  %401 = icmp slt i64 %411, 32769
  br i1 %401, label %460, label %402
402:
  %403 = icmp samesign ult i64 %411, 131073
  br i1 %403, label %460, label %404
404:
  %405 = icmp samesign ult i64 %411, 524289
  %406 = select i1 %405, i64 90, i64 180
  br label %460
407:
  %408 = load i64, ptr %284, align 8
  store i64 %408, ptr %352, align 8
  store i64 0, ptr %284, align 8
  %409 = mul nsw i64 %280, -32
  store i64 %409, ptr %43, align 8
  br label %464
410:
  %411 = add nsw i64 %285, %281
  %412 = sdiv i64 %411, %281
  %413 = srem i64 %411, %281
  %414 = xor i64 %413, %281
  %415 = icmp slt i64 %414, 0
  %416 = icmp ne i64 %413, 0
  %417 = and i1 %416, %415
  %418 = sext i1 %417 to i64
  %419 = add i64 %412, %418
  %420 = add i64 %41, 16
  %421 = inttoptr i64 %420 to ptr
  %422 = load i64, ptr %421, align 8
  %423 = add i64 %41, 64
  %424 = inttoptr i64 %423 to ptr
  %425 = load i64, ptr %424, align 8
  %426 = sub nsw i64 %422, %425
  %427 = add i64 %41, 48
  %428 = inttoptr i64 %427 to ptr
  %429 = load i64, ptr %428, align 8
  %430 = shl nsw i64 %429, 6
  %431 = tail call i64 @llvm.smax.i64(i64 %280, i64 1)
  %432 = sdiv i64 %430, %431
  %433 = srem i64 %430, %431
  %434 = ashr i64 %433, 63
  %435 = add i64 %434, %432
  %436 = add i64 %41, 40
  %437 = inttoptr i64 %436 to ptr
  %438 = load i64, ptr %437, align 8
  %439 = shl nsw i64 %438, 5
  %440 = tail call i64 @llvm.smin.i64(i64 %280, i64 %439)
  %441 = ashr i64 %426, 4
  %442 = add nsw i64 %441, %280
  %443 = mul nsw i64 %440, %435
  %444 = icmp slt i64 %411, 8193
  br i1 %444, label %450, label %445
445:
  %446 = icmp samesign ult i64 %411, 32769
  br i1 %446, label %450, label %447
447:
  %448 = icmp samesign ult i64 %411, 131073
  %449 = select i1 %448, i64 90, i64 180
  br label %450
450:
  %451 = phi i64 [ %449, %447 ], [ 12, %410 ], [ 30, %445 ]
  %452 = mul nsw i64 %451, %442
  %453 = add i64 %0, 152
  %454 = inttoptr i64 %453 to ptr
  %455 = load i64, ptr %454, align 8
  %456 = add i64 %0, 352
  %457 = inttoptr i64 %456 to ptr
  %458 = load i64, ptr %457, align 8
  %459 = icmp slt i64 %455, %458
  br i1 %459, label %303, label %300
460:
  %461 = phi i64 [ %406, %404 ], [ 12, %398 ], [ 30, %402 ]
  %462 = mul nsw i64 %461, %400
  %463 = icmp slt i64 %399, %462
  br i1 %463, label %407, label %464
464:
  %465 = load i64, ptr %310, align 8
  %466 = icmp eq i64 %465, 0
  br i1 %466, label %575, label %467
467:
  %468 = load i64, ptr %284, align 8
  br label %469
469:
  %470 = phi i64 [ %468, %467 ], [ %285, %278 ], [ %285, %292 ]
  %471 = icmp ne i64 %470, 0
  %472 = and i64 %93, 8935141660703064064
  %473 = icmp eq i64 %472, 0
  %474 = select i1 %471, i1 %473, i1 false
  br i1 %474, label %477, label %475
475:
  %476 = inttoptr i64 %41 to ptr
  br label %508
477:
  %478 = add nsw i64 %470, %281
  %479 = inttoptr i64 %41 to ptr
  %480 = load i64, ptr %479, align 8
  %481 = ashr i64 %93, 32
  %482 = shl nsw i64 %2, 5
  %483 = sdiv i64 %478, %482
  %484 = srem i64 %478, %482
  %485 = xor i64 %484, %482
  %486 = icmp slt i64 %485, 0
  %487 = icmp ne i64 %484, 0
  %488 = and i1 %487, %486
  %489 = sext i1 %488 to i64
  %490 = add i64 %483, 4611686018427387903
  %491 = add i64 %490, %489
  %492 = and i64 %491, %481
  %493 = shl i64 %492, 2
  %494 = add i64 %478, %0
  %495 = add i64 %494, %480
  %496 = add i64 %495, %493
  %497 = inttoptr i64 %496 to ptr
  %498 = load i32, ptr %497, align 4
  %499 = trunc i64 %93 to i32
  %500 = icmp eq i32 %498, %499
  br i1 %500, label %501, label %506
501:
  %502 = add i64 %41, 40
  %503 = inttoptr i64 %502 to ptr
  %504 = load i64, ptr %503, align 8
  %505 = add nsw i64 %504, 1
  store i64 %505, ptr %503, align 8
  br label %506
506:
  store i32 %499, ptr %497, align 4
  %507 = load i64, ptr %284, align 8
  br label %508
508:
  %509 = phi ptr [ %476, %475 ], [ %479, %506 ]
  %510 = phi i64 [ %470, %475 ], [ %507, %506 ]
  %511 = load i64, ptr %509, align 8
  %512 = add nsw i64 %511, %0
  %513 = and i64 %510, %93
  %514 = add nsw i64 %512, %513
  br i1 %86, label %557, label %563
515:
  %516 = xor i64 %5, -6884282663029611473
  %517 = zext i64 %516 to i128
  %518 = xor i64 %6, -7046029254386353131
  %519 = zext i64 %518 to i128
  %520 = mul nuw i128 %519, %517
  %521 = xor i128 %520, %91
  %522 = lshr i128 %521, 64
  %523 = xor i128 %91, %522
  %524 = xor i128 %523, %520
  %525 = trunc i128 %524 to i64
  br label %92
526:
  %527 = lshr i128 %91, 64
  %528 = xor i128 %527, %91
  %529 = trunc i128 %528 to i64
  br label %92
530:
  %531 = xor i64 %93, -7046029254386353131
  %532 = xor i64 %1, -2960836687051489901
  %533 = zext i64 %531 to i128
  %534 = zext i64 %532 to i128
  %535 = mul nuw i128 %533, %534
  %536 = lshr i128 %535, 64
  %537 = xor i128 %536, %535
  %538 = trunc i128 %537 to i64
  %539 = and i64 %538, 4294967295
  %540 = mul nsw i64 %539, %96
  %541 = ashr i64 %540, 32
  %542 = add i64 %0, 336
  %543 = inttoptr i64 %542 to ptr
  %544 = load i64, ptr %543, align 8
  %545 = mul nsw i64 %541, 40
  %546 = add nsw i64 %544, %545
  %547 = icmp eq i64 %546, 0
  br i1 %547, label %155, label %106
548:
  %549 = add i64 %41, 72
  %550 = inttoptr i64 %549 to ptr
  %551 = load i64, ptr %550, align 8
  %552 = icmp eq i64 %551, 0
  %553 = select i1 %552, i64 %249, i64 %551
  %554 = mul nsw i64 %553, 3
  %555 = add nsw i64 %554, %249
  %556 = ashr i64 %555, 2
  store i64 %556, ptr %550, align 8
  br label %254
557:
  %558 = add i64 %514, 8
  %559 = inttoptr i64 %558 to ptr
  store i64 %4, ptr %559, align 8
  %560 = add i64 %514, 16
  %561 = inttoptr i64 %560 to ptr
  store i64 %5, ptr %561, align 8
  %562 = add i64 %514, 24
  br label %566
563:
  %564 = add i64 %281, -8
  %565 = add i64 %564, %514
  br label %566
566:
  %567 = phi i64 [ %565, %563 ], [ %562, %557 ]
  %568 = phi i64 [ %4, %563 ], [ %6, %557 ]
  %569 = inttoptr i64 %567 to ptr
  store i64 %568, ptr %569, align 8
  %570 = inttoptr i64 %514 to ptr
  store i64 %3, ptr %570, align 8
  %571 = trunc i64 %223 to i32
  %572 = add i64 %281, -4
  %573 = add i64 %572, %514
  %574 = inttoptr i64 %573 to ptr
  store i32 %571, ptr %574, align 4
  br label %575
575:
  %576 = phi i64 [ %223, %566 ], [ %223, %464 ], [ 0, %218 ], [ 0, %170 ], [ 0, %155 ], [ %33, %32 ], [ 0, %21 ]
  ret i64 %576
}
define noundef i64 @emit(i64 %0) nounwind {
  %2 = add i64 %0, 40
  %3 = inttoptr i64 %2 to ptr
  %4 = load i64, ptr %3, align 8
  %5 = icmp eq i64 %4, 0
  br i1 %5, label %6, label %380
6:
  %7 = add i64 %0, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %0, 192
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = add i64 %0, 176
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add i64 %0, 184
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = add i64 %0, 72
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = add i64 %0, 264
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = add i64 %0, 232
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = add nsw i64 %27, %21
  store i64 %28, ptr %26, align 8
  %29 = add i64 %0, 80
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = shl i64 %31, 3
  %33 = add i64 %32, %24
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = add nsw i64 %35, %21
  store i64 %36, ptr %34, align 8
  %37 = icmp ne i64 %12, 0
  %38 = select i1 %37, i64 %12, i64 %15
  %39 = load i64, ptr %8, align 8
  %40 = add i64 %39, 336
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  %43 = add i64 %39, 328
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = add i64 %0, 224
  %47 = inttoptr i64 %46 to ptr
  %48 = load i64, ptr %47, align 8
  %49 = add i64 %0, 200
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = add nsw i64 %45, %42
  %53 = mul nsw i64 %48, %52
  %54 = add nsw i64 %53, %42
  %55 = shl nsw i64 %54, 3
  %56 = add nsw i64 %55, %51
  %57 = add i64 %0, 208
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = icmp slt i64 %48, %59
  %61 = select i1 %60, i64 %56, i64 %15
  %62 = tail call i64 @llvm.smax.i64(i64 %45, i64 0)
  %63 = shl nuw i64 %62, 1
  %64 = icmp sgt i64 %63, 0
  br i1 %64, label %65, label %363
65:
  %66 = phi i64 [ %78, %65 ], [ 0, %6 ]
  %67 = phi i64 [ %68, %65 ], [ 0, %6 ]
  %68 = add nuw nsw i64 %67, 1
  %69 = shl i64 %67, 2
  %70 = add i64 %69, %15
  %71 = inttoptr i64 %70 to ptr
  %72 = load i32, ptr %71, align 4
  %73 = add i64 %69, %38
  %74 = inttoptr i64 %73 to ptr
  %75 = load i32, ptr %74, align 4
  %76 = xor i32 %75, %72
  %77 = zext i32 %76 to i64
  %78 = or i64 %66, %77
  %79 = add i64 %69, %61
  %80 = inttoptr i64 %79 to ptr
  store i32 %72, ptr %80, align 4
  %81 = icmp eq i64 %68, %63
  br i1 %81, label %361, label %65
82:
  %83 = add i64 %9, 408
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = icmp eq i64 %85, 0
  br i1 %86, label %117, label %87
87:
  %88 = add i64 %0, 256
  %89 = inttoptr i64 %88 to ptr
  %90 = load i64, ptr %89, align 8
  %91 = add i64 %0, 272
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = or i64 %93, %90
  %95 = add i64 %0, 248
  %96 = inttoptr i64 %95 to ptr
  %97 = load i64, ptr %96, align 8
  %98 = or i64 %94, %97
  %99 = icmp eq i64 %98, 0
  br i1 %99, label %100, label %380
100:
  store i64 1, ptr %89, align 8
  %101 = add i64 %9, 288
  %102 = inttoptr i64 %101 to ptr
  %103 = load i64, ptr %102, align 8
  %104 = icmp eq i64 %103, 0
  br i1 %104, label %380, label %105
105:
  %106 = add i64 %0, 88
  %107 = inttoptr i64 %106 to ptr
  %108 = load i64, ptr %107, align 8
  %109 = inttoptr i64 %108 to ptr
  %110 = tail call i64 %109(i64 %0, i64 %103)
  %111 = and i64 %110, -257
  %112 = icmp eq i64 %111, 2
  br i1 %112, label %380, label %113
113:
  %114 = load i64, ptr %3, align 8
  %115 = icmp eq i64 %114, 8
  br i1 %115, label %380, label %116
116:
  store i64 2, ptr %3, align 8
  br label %380
117:
  %118 = add i64 %0, 56
  %119 = inttoptr i64 %118 to ptr
  store i64 %15, ptr %119, align 8
  %120 = add i64 %0, 64
  %121 = inttoptr i64 %120 to ptr
  store i64 %18, ptr %121, align 8
  %122 = add i64 %9, 296
  %123 = inttoptr i64 %122 to ptr
  %124 = load i64, ptr %123, align 8
  %125 = icmp eq i64 %124, 0
  br i1 %125, label %140, label %126
126:
  %127 = add i64 %0, 88
  %128 = inttoptr i64 %127 to ptr
  %129 = load i64, ptr %128, align 8
  %130 = inttoptr i64 %129 to ptr
  %131 = tail call i64 %130(i64 %0, i64 %124)
  %132 = and i64 %131, -257
  %133 = icmp eq i64 %132, 2
  br i1 %133, label %138, label %134
134:
  %135 = load i64, ptr %3, align 8
  %136 = icmp eq i64 %135, 8
  br i1 %136, label %138, label %137
137:
  store i64 2, ptr %3, align 8
  br label %138
138:
  %139 = icmp ne i64 %131, 258
  br label %140
140:
  %141 = phi i1 [ %139, %138 ], [ false, %117 ]
  %142 = xor i1 %37, true
  %143 = or i1 %141, %142
  br i1 %143, label %149, label %144
144:
  store i64 %12, ptr %119, align 8
  store i64 %15, ptr %121, align 8
  %145 = add i64 %9, 304
  %146 = inttoptr i64 %145 to ptr
  %147 = load i64, ptr %146, align 8
  %148 = icmp eq i64 %147, 0
  br i1 %148, label %151, label %366
149:
  %150 = or i1 %37, %141
  br i1 %150, label %282, label %151
151:
  %152 = load i64, ptr %8, align 8
  %153 = load i64, ptr %47, align 8
  %154 = add nsw i64 %153, 1
  store i64 %154, ptr %47, align 8
  %155 = load i64, ptr %58, align 8
  %156 = icmp slt i64 %153, %155
  br i1 %156, label %157, label %287
157:
  %158 = add i64 %152, 336
  %159 = inttoptr i64 %158 to ptr
  %160 = load i64, ptr %159, align 8
  %161 = add i64 %152, 328
  %162 = inttoptr i64 %161 to ptr
  %163 = load i64, ptr %162, align 8
  %164 = load i64, ptr %50, align 8
  %165 = shl i64 %153, 3
  %166 = add nsw i64 %163, %160
  %167 = mul nsw i64 %166, %165
  %168 = add nsw i64 %167, %164
  %169 = add i64 %0, 216
  %170 = inttoptr i64 %169 to ptr
  %171 = load i64, ptr %170, align 8
  %172 = icmp eq i64 %171, 0
  br i1 %172, label %177, label %173
173:
  %174 = load i64, ptr %30, align 8
  %175 = add i64 %171, %165
  %176 = inttoptr i64 %175 to ptr
  store i64 %174, ptr %176, align 8
  br label %177
177:
  %178 = icmp eq i64 %160, 0
  br i1 %178, label %287, label %179
179:
  %180 = add i64 %0, 280
  %181 = inttoptr i64 %180 to ptr
  %182 = load i64, ptr %181, align 8
  %183 = icmp eq i64 %182, 0
  br i1 %183, label %184, label %287
184:
  %185 = load i64, ptr %8, align 8
  %186 = add i64 %185, 336
  %187 = inttoptr i64 %186 to ptr
  %188 = load i64, ptr %187, align 8
  %189 = shl nsw i64 %188, 3
  %190 = add i64 %0, 48
  %191 = inttoptr i64 %190 to ptr
  %192 = load i64, ptr %191, align 8
  %193 = add i64 %189, %168
  %194 = add i64 %185, 368
  %195 = inttoptr i64 %194 to ptr
  %196 = add i64 %0, 88
  %197 = inttoptr i64 %196 to ptr
  %198 = load i64, ptr %195, align 8
  %199 = icmp eq i64 %198, 0
  br i1 %199, label %269, label %200
200:
  %201 = add i64 %185, 352
  %202 = inttoptr i64 %201 to ptr
  %203 = add i64 %185, 360
  %204 = inttoptr i64 %203 to ptr
  %205 = add i64 %185, 312
  %206 = inttoptr i64 %205 to ptr
  %207 = add i64 %185, 328
  %208 = inttoptr i64 %207 to ptr
  %209 = load i64, ptr %208, align 8
  %210 = add i64 %209, %188
  %211 = shl i64 %210, 3
  %212 = load i64, ptr %206, align 8
  %213 = load i64, ptr %204, align 8
  %214 = or i64 %213, %212
  %215 = load i64, ptr %202, align 8
  %216 = inttoptr i64 %215 to ptr
  %217 = tail call i64 %216(i64 %0, i64 %193, i64 %211, i64 1, i64 %214)
  %218 = load i64, ptr %8, align 8
  %219 = add i64 %218, 336
  %220 = inttoptr i64 %219 to ptr
  br label %269
221:
  %222 = add i64 %271, 432
  %223 = inttoptr i64 %222 to ptr
  %224 = load i64, ptr %223, align 8
  %225 = icmp slt i64 %224, 1
  br i1 %225, label %268, label %243
226:
  %227 = load i64, ptr %17, align 8
  store i64 %272, ptr %119, align 8
  store i64 %227, ptr %121, align 8
  %228 = load i64, ptr %191, align 8
  %229 = add i64 %271, 312
  %230 = inttoptr i64 %229 to ptr
  %231 = load i64, ptr %230, align 8
  %232 = load i64, ptr %197, align 8
  %233 = inttoptr i64 %232 to ptr
  %234 = tail call i64 %233(i64 %0, i64 %231)
  %235 = load i64, ptr %3, align 8
  %236 = icmp eq i64 %235, 0
  br i1 %236, label %237, label %268
237:
  %238 = load i64, ptr %191, align 8
  %239 = sub nsw i64 %238, %228
  %240 = freeze i64 %239
  %241 = ashr i64 %240, 2
  %242 = icmp slt i64 %241, 1
  br i1 %242, label %268, label %258
243:
  %244 = phi i64 [ %245, %243 ], [ 0, %221 ]
  %245 = add nuw nsw i64 %244, 1
  %246 = shl i64 %244, 3
  %247 = add i64 %246, %280
  %248 = inttoptr i64 %247 to ptr
  %249 = load i64, ptr %248, align 8
  %250 = shl i64 %249, 2
  %251 = add i64 %250, %272
  %252 = inttoptr i64 %251 to ptr
  %253 = load i32, ptr %252, align 4
  %254 = shl i64 %244, 2
  %255 = add i64 %254, %168
  %256 = inttoptr i64 %255 to ptr
  store i32 %253, ptr %256, align 4
  %257 = icmp eq i64 %224, %245
  br i1 %257, label %268, label %243
258:
  %259 = phi i64 [ %260, %258 ], [ 0, %237 ]
  %260 = add nuw nsw i64 %259, 1
  %261 = shl i64 %259, 2
  %262 = add i64 %261, %228
  %263 = inttoptr i64 %262 to ptr
  %264 = load i32, ptr %263, align 4
  %265 = add i64 %261, %168
  %266 = inttoptr i64 %265 to ptr
  store i32 %264, ptr %266, align 4
  %267 = icmp eq i64 %260, %241
  br i1 %267, label %268, label %258
268:
  store i64 %192, ptr %191, align 8
  br label %287
269:
  %270 = phi ptr [ %220, %200 ], [ %187, %184 ]
  %271 = phi i64 [ %218, %200 ], [ %185, %184 ]
  %272 = phi i64 [ %217, %200 ], [ %193, %184 ]
  %273 = load i64, ptr %270, align 8
  %274 = shl i64 %273, 3
  %275 = add i64 %168, -8
  %276 = add i64 %275, %274
  %277 = inttoptr i64 %276 to ptr
  store i64 0, ptr %277, align 8
  %278 = add i64 %271, 424
  %279 = inttoptr i64 %278 to ptr
  %280 = load i64, ptr %279, align 8
  %281 = icmp eq i64 %280, 0
  br i1 %281, label %226, label %221
282:
  %283 = add i64 %0, 240
  %284 = inttoptr i64 %283 to ptr
  %285 = load i64, ptr %284, align 8
  %286 = add nsw i64 %285, %21
  store i64 %286, ptr %284, align 8
  br label %287
287:
  %288 = phi i1 [ false, %282 ], [ true, %151 ], [ true, %177 ], [ true, %179 ], [ true, %268 ]
  %289 = add i64 %0, 272
  %290 = inttoptr i64 %289 to ptr
  %291 = load i64, ptr %290, align 8
  %292 = icmp eq i64 %291, 0
  br i1 %292, label %293, label %346
293:
  %294 = add i64 %0, 248
  %295 = inttoptr i64 %294 to ptr
  %296 = load i64, ptr %295, align 8
  %297 = icmp eq i64 %296, 0
  br i1 %297, label %298, label %346
298:
  store i64 %15, ptr %119, align 8
  store i64 %18, ptr %121, align 8
  br i1 %288, label %318, label %299
299:
  %300 = add i64 %9, 272
  %301 = inttoptr i64 %300 to ptr
  %302 = load i64, ptr %301, align 8
  %303 = icmp eq i64 %302, 0
  br i1 %303, label %318, label %304
304:
  %305 = add i64 %0, 88
  %306 = inttoptr i64 %305 to ptr
  %307 = load i64, ptr %306, align 8
  %308 = inttoptr i64 %307 to ptr
  %309 = tail call i64 %308(i64 %0, i64 %302)
  %310 = and i64 %309, -257
  %311 = icmp eq i64 %310, 2
  br i1 %311, label %316, label %312
312:
  %313 = load i64, ptr %3, align 8
  %314 = icmp eq i64 %313, 8
  br i1 %314, label %316, label %315
315:
  store i64 2, ptr %3, align 8
  br label %316
316:
  %317 = icmp eq i64 %309, 258
  br label %318
318:
  %319 = phi i1 [ true, %298 ], [ %317, %316 ], [ true, %299 ]
  br i1 %37, label %320, label %321
320:
  store i64 %12, ptr %119, align 8
  store i64 %15, ptr %121, align 8
  br label %321
321:
  br i1 %319, label %322, label %342
322:
  %323 = select i1 %37, i64 288, i64 280
  %324 = add i64 %323, %9
  %325 = inttoptr i64 %324 to ptr
  %326 = load i64, ptr %325, align 8
  %327 = icmp eq i64 %326, 0
  br i1 %327, label %346, label %328
328:
  %329 = add i64 %0, 88
  %330 = inttoptr i64 %329 to ptr
  %331 = load i64, ptr %330, align 8
  %332 = inttoptr i64 %331 to ptr
  %333 = tail call i64 %332(i64 %0, i64 %326)
  %334 = and i64 %333, -257
  %335 = icmp eq i64 %334, 2
  br i1 %335, label %340, label %336
336:
  %337 = load i64, ptr %3, align 8
  %338 = icmp eq i64 %337, 8
  br i1 %338, label %340, label %339
339:
  store i64 2, ptr %3, align 8
  br label %340
340:
  %341 = icmp eq i64 %333, 258
  br i1 %341, label %346, label %342
342:
  %343 = load i64, ptr %3, align 8
  %344 = icmp eq i64 %343, 0
  br i1 %344, label %345, label %346
345:
  store i64 1, ptr %295, align 8
  br label %346
346:
  br i1 %37, label %347, label %348
347:
  store i64 %12, ptr %119, align 8
  store i64 %15, ptr %121, align 8
  br label %380
348:
  store i64 %15, ptr %119, align 8
  store i64 %18, ptr %121, align 8
  %349 = load i64, ptr %3, align 8
  %350 = icmp eq i64 %349, 0
  br i1 %350, label %351, label %380
351:
  %352 = add i64 %0, 248
  %353 = inttoptr i64 %352 to ptr
  %354 = load i64, ptr %353, align 8
  %355 = icmp eq i64 %354, 0
  br i1 %355, label %356, label %360
356:
  %357 = load i64, ptr %47, align 8
  %358 = load i64, ptr %58, align 8
  %359 = icmp sgt i64 %357, %358
  br i1 %359, label %360, label %380
360:
  store i64 4, ptr %3, align 8
  br label %380
361:
  %362 = icmp eq i64 %78, 0
  br label %363
363:
  %364 = phi i1 [ true, %6 ], [ %362, %361 ]
  %365 = and i1 %37, %364
  br i1 %365, label %82, label %117
366:
  %367 = add i64 %0, 88
  %368 = inttoptr i64 %367 to ptr
  %369 = load i64, ptr %368, align 8
  %370 = inttoptr i64 %369 to ptr
  %371 = tail call i64 %370(i64 %0, i64 %147)
  %372 = and i64 %371, -257
  %373 = icmp eq i64 %372, 2
  br i1 %373, label %378, label %374
374:
  %375 = load i64, ptr %3, align 8
  %376 = icmp eq i64 %375, 8
  br i1 %376, label %378, label %377
377:
  store i64 2, ptr %3, align 8
  br label %378
378:
  %379 = icmp eq i64 %371, 258
  br i1 %379, label %151, label %282
380:
  ret i64 0
}
define noundef i64 @emit_cut(i64 %0) nounwind {
  %2 = add i64 %0, 40
  %3 = inttoptr i64 %2 to ptr
  %4 = load i64, ptr %3, align 8
  %5 = icmp eq i64 %4, 0
  br i1 %5, label %6, label %202
6:
  %7 = add i64 %0, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %0, 192
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = add i64 %0, 176
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add i64 %0, 184
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = add i64 %0, 72
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = add i64 %0, 264
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = add i64 %0, 232
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = add nsw i64 %27, %21
  store i64 %28, ptr %26, align 8
  %29 = add i64 %0, 80
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = shl i64 %31, 3
  %33 = add i64 %32, %24
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = add nsw i64 %35, %21
  store i64 %36, ptr %34, align 8
  %37 = icmp ne i64 %12, 0
  %38 = select i1 %37, i64 %12, i64 %15
  %39 = load i64, ptr %8, align 8
  %40 = add i64 %39, 336
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  %43 = add i64 %39, 328
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = add i64 %0, 224
  %47 = inttoptr i64 %46 to ptr
  %48 = load i64, ptr %47, align 8
  %49 = add i64 %0, 200
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = add nsw i64 %45, %42
  %53 = mul nsw i64 %48, %52
  %54 = add nsw i64 %53, %42
  %55 = shl nsw i64 %54, 3
  %56 = add nsw i64 %55, %51
  %57 = add i64 %0, 208
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = icmp slt i64 %48, %59
  %61 = select i1 %60, i64 %56, i64 %15
  %62 = tail call i64 @llvm.smax.i64(i64 %45, i64 0)
  %63 = shl nuw i64 %62, 1
  %64 = icmp sgt i64 %63, 0
  br i1 %64, label %65, label %199
65:
  %66 = phi i64 [ %78, %65 ], [ 0, %6 ]
  %67 = phi i64 [ %68, %65 ], [ 0, %6 ]
  %68 = add nuw nsw i64 %67, 1
  %69 = shl i64 %67, 2
  %70 = add i64 %69, %15
  %71 = inttoptr i64 %70 to ptr
  %72 = load i32, ptr %71, align 4
  %73 = add i64 %69, %38
  %74 = inttoptr i64 %73 to ptr
  %75 = load i32, ptr %74, align 4
  %76 = xor i32 %75, %72
  %77 = zext i32 %76 to i64
  %78 = or i64 %66, %77
  %79 = add i64 %69, %61
  %80 = inttoptr i64 %79 to ptr
  store i32 %72, ptr %80, align 4
  %81 = icmp eq i64 %68, %63
  br i1 %81, label %197, label %65
82:
  %83 = add i64 %9, 408
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = icmp eq i64 %85, 0
  br i1 %86, label %117, label %87
87:
  %88 = add i64 %0, 256
  %89 = inttoptr i64 %88 to ptr
  %90 = load i64, ptr %89, align 8
  %91 = add i64 %0, 272
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = or i64 %93, %90
  %95 = add i64 %0, 248
  %96 = inttoptr i64 %95 to ptr
  %97 = load i64, ptr %96, align 8
  %98 = or i64 %94, %97
  %99 = icmp eq i64 %98, 0
  br i1 %99, label %100, label %202
100:
  store i64 1, ptr %89, align 8
  %101 = add i64 %9, 288
  %102 = inttoptr i64 %101 to ptr
  %103 = load i64, ptr %102, align 8
  %104 = icmp eq i64 %103, 0
  br i1 %104, label %202, label %105
105:
  %106 = add i64 %0, 88
  %107 = inttoptr i64 %106 to ptr
  %108 = load i64, ptr %107, align 8
  %109 = inttoptr i64 %108 to ptr
  %110 = tail call i64 %109(i64 %0, i64 %103)
  %111 = and i64 %110, -257
  %112 = icmp eq i64 %111, 2
  br i1 %112, label %202, label %113
113:
  %114 = load i64, ptr %3, align 8
  %115 = icmp eq i64 %114, 8
  br i1 %115, label %202, label %116
116:
  store i64 2, ptr %3, align 8
  br label %202
117:
  %118 = add i64 %0, 56
  %119 = inttoptr i64 %118 to ptr
  store i64 %15, ptr %119, align 8
  %120 = add i64 %0, 64
  %121 = inttoptr i64 %120 to ptr
  store i64 %18, ptr %121, align 8
  %122 = add i64 %0, 240
  %123 = inttoptr i64 %122 to ptr
  %124 = load i64, ptr %123, align 8
  %125 = add nsw i64 %124, %21
  store i64 %125, ptr %123, align 8
  %126 = add i64 %0, 272
  %127 = inttoptr i64 %126 to ptr
  %128 = load i64, ptr %127, align 8
  %129 = icmp eq i64 %128, 0
  br i1 %129, label %130, label %182
130:
  %131 = add i64 %0, 248
  %132 = inttoptr i64 %131 to ptr
  %133 = load i64, ptr %132, align 8
  %134 = icmp eq i64 %133, 0
  br i1 %134, label %135, label %182
135:
  store i64 %15, ptr %119, align 8
  store i64 %18, ptr %121, align 8
  %136 = add i64 %9, 272
  %137 = inttoptr i64 %136 to ptr
  %138 = load i64, ptr %137, align 8
  %139 = icmp eq i64 %138, 0
  br i1 %139, label %154, label %140
140:
  %141 = add i64 %0, 88
  %142 = inttoptr i64 %141 to ptr
  %143 = load i64, ptr %142, align 8
  %144 = inttoptr i64 %143 to ptr
  %145 = tail call i64 %144(i64 %0, i64 %138)
  %146 = and i64 %145, -257
  %147 = icmp eq i64 %146, 2
  br i1 %147, label %152, label %148
148:
  %149 = load i64, ptr %3, align 8
  %150 = icmp eq i64 %149, 8
  br i1 %150, label %152, label %151
151:
  store i64 2, ptr %3, align 8
  br label %152
152:
  %153 = icmp ne i64 %145, 258
  br label %154
154:
  %155 = phi i1 [ %153, %152 ], [ false, %135 ]
  br i1 %37, label %156, label %157
156:
  store i64 %12, ptr %119, align 8
  store i64 %15, ptr %121, align 8
  br label %157
157:
  br i1 %155, label %178, label %158
158:
  %159 = select i1 %37, i64 288, i64 280
  %160 = add i64 %159, %9
  %161 = inttoptr i64 %160 to ptr
  %162 = load i64, ptr %161, align 8
  %163 = icmp eq i64 %162, 0
  br i1 %163, label %182, label %164
164:
  %165 = add i64 %0, 88
  %166 = inttoptr i64 %165 to ptr
  %167 = load i64, ptr %166, align 8
  %168 = inttoptr i64 %167 to ptr
  %169 = tail call i64 %168(i64 %0, i64 %162)
  %170 = and i64 %169, -257
  %171 = icmp eq i64 %170, 2
  br i1 %171, label %176, label %172
172:
  %173 = load i64, ptr %3, align 8
  %174 = icmp eq i64 %173, 8
  br i1 %174, label %176, label %175
175:
  store i64 2, ptr %3, align 8
  br label %176
176:
  %177 = icmp eq i64 %169, 258
  br i1 %177, label %182, label %178
178:
  %179 = load i64, ptr %3, align 8
  %180 = icmp eq i64 %179, 0
  br i1 %180, label %181, label %182
181:
  store i64 1, ptr %132, align 8
  br label %182
182:
  br i1 %37, label %183, label %184
183:
  store i64 %12, ptr %119, align 8
  store i64 %15, ptr %121, align 8
  br label %202
184:
  store i64 %15, ptr %119, align 8
  store i64 %18, ptr %121, align 8
  %185 = load i64, ptr %3, align 8
  %186 = icmp eq i64 %185, 0
  br i1 %186, label %187, label %202
187:
  %188 = add i64 %0, 248
  %189 = inttoptr i64 %188 to ptr
  %190 = load i64, ptr %189, align 8
  %191 = icmp eq i64 %190, 0
  br i1 %191, label %192, label %196
192:
  %193 = load i64, ptr %47, align 8
  %194 = load i64, ptr %58, align 8
  %195 = icmp sgt i64 %193, %194
  br i1 %195, label %196, label %202
196:
  store i64 4, ptr %3, align 8
  br label %202
197:
  %198 = icmp eq i64 %78, 0
  br label %199
199:
  %200 = phi i1 [ true, %6 ], [ %198, %197 ]
  %201 = and i1 %37, %200
  br i1 %201, label %82, label %117
202:
  ret i64 0
}
define internal fastcc void @0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = add i64 %1, 32
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = icmp eq i64 %2, 0
  br i1 %9, label %10, label %15
10:
  %11 = add i64 %1, 192
  %12 = inttoptr i64 %11 to ptr
  store i64 0, ptr %12, align 8
  %13 = add i64 %1, 200
  %14 = inttoptr i64 %13 to ptr
  store i64 %3, ptr %14, align 8
  br label %83
15:
  %16 = add i64 %8, 336
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = shl nsw i64 %18, 3
  %20 = add nsw i64 %19, %2
  %21 = add i64 %1, 192
  %22 = inttoptr i64 %21 to ptr
  store i64 %20, ptr %22, align 8
  %23 = add i64 %1, 200
  %24 = inttoptr i64 %23 to ptr
  store i64 %3, ptr %24, align 8
  %25 = add i64 %1, 208
  %26 = inttoptr i64 %25 to ptr
  store i64 %4, ptr %26, align 8
  %27 = load i64, ptr %22, align 8
  %28 = add i64 %1, 400
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = add nsw i64 %30, 1
  store i64 %31, ptr %29, align 8
  %32 = icmp slt i64 %30, 256
  %33 = urem i64 %30, 61
  %34 = icmp eq i64 %33, 0
  %35 = or i1 %32, %34
  br i1 %35, label %36, label %477
36:
  %37 = load i64, ptr %7, align 8
  %38 = add i64 %37, 328
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = add i64 %1, 392
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = shl i64 %30, 3
  %45 = and i64 %44, 2040
  %46 = mul i64 %45, %40
  %47 = add nsw i64 %46, %43
  %48 = icmp sgt i64 %40, 3
  br i1 %48, label %49, label %60
49:
  %50 = phi i64 [ %57, %49 ], [ 0, %36 ]
  %51 = shl nsw i64 %50, 3
  %52 = add nsw i64 %51, %27
  %53 = add nsw i64 %51, %47
  %54 = inttoptr i64 %52 to ptr
  %55 = load <4 x i64>, ptr %54, align 8
  %56 = inttoptr i64 %53 to ptr
  store <4 x i64> %55, ptr %56, align 8
  %57 = add nuw nsw i64 %50, 4
  %58 = add nuw nsw i64 %50, 8
  %59 = icmp sgt i64 %58, %40
  br i1 %59, label %60, label %49
60:
  %61 = phi i64 [ 0, %36 ], [ %57, %49 ]
  %62 = and i64 %40, 2
  %63 = icmp eq i64 %62, 0
  br i1 %63, label %72, label %64
64:
  %65 = shl nsw i64 %61, 3
  %66 = add nsw i64 %65, %27
  %67 = add nsw i64 %65, %47
  %68 = inttoptr i64 %66 to ptr
  %69 = load <2 x i64>, ptr %68, align 8
  %70 = inttoptr i64 %67 to ptr
  store <2 x i64> %69, ptr %70, align 8
  %71 = add nsw i64 %61, 2
  br label %72
72:
  %73 = phi i64 [ %71, %64 ], [ %61, %60 ]
  %74 = and i64 %40, 1
  %75 = icmp eq i64 %74, 0
  br i1 %75, label %477, label %76
76:
  %77 = shl i64 %73, 3
  %78 = add i64 %77, %27
  %79 = inttoptr i64 %78 to ptr
  %80 = load i64, ptr %79, align 8
  %81 = add i64 %77, %47
  %82 = inttoptr i64 %81 to ptr
  store i64 %80, ptr %82, align 8
  br label %477
83:
  %84 = phi i64 [ 208, %10 ], [ 288, %477 ]
  %85 = phi i64 [ %4, %10 ], [ %485, %477 ]
  %86 = phi ptr [ %12, %10 ], [ %22, %477 ]
  %87 = add i64 %1, %84
  %88 = inttoptr i64 %87 to ptr
  store i64 %85, ptr %88, align 8
  %89 = add i64 %1, 40
  %90 = inttoptr i64 %89 to ptr
  store i64 0, ptr %90, align 8
  %91 = add i64 %1, 112
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = add i64 %1, 48
  %95 = inttoptr i64 %94 to ptr
  store i64 %93, ptr %95, align 8
  %96 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %97 = ptrtoint ptr %96 to i64
  %98 = load i64, ptr %7, align 8
  %99 = add i64 %98, 168
  %100 = inttoptr i64 %99 to ptr
  %101 = load i64, ptr %100, align 8
  %102 = sub nsw i64 %97, %101
  %103 = add i64 %1, 128
  %104 = inttoptr i64 %103 to ptr
  store i64 %102, ptr %104, align 8
  %105 = load i64, ptr %7, align 8
  %106 = load i64, ptr %86, align 8
  %107 = add i64 %1, 176
  %108 = inttoptr i64 %107 to ptr
  %109 = load i64, ptr %108, align 8
  %110 = icmp eq i64 %106, 0
  br i1 %110, label %111, label %123
111:
  %112 = add i64 %1, 184
  %113 = inttoptr i64 %112 to ptr
  %114 = load i64, ptr %113, align 8
  %115 = add i64 %1, 56
  %116 = inttoptr i64 %115 to ptr
  store i64 %109, ptr %116, align 8
  %117 = add i64 %1, 64
  %118 = inttoptr i64 %117 to ptr
  store i64 %114, ptr %118, align 8
  %119 = add i64 %105, 344
  %120 = inttoptr i64 %119 to ptr
  %121 = load i64, ptr %120, align 8
  %122 = icmp eq i64 %121, 0
  br i1 %122, label %151, label %132
123:
  %124 = add i64 %1, 56
  %125 = inttoptr i64 %124 to ptr
  store i64 %106, ptr %125, align 8
  %126 = add i64 %1, 64
  %127 = inttoptr i64 %126 to ptr
  store i64 %109, ptr %127, align 8
  %128 = add i64 %105, 344
  %129 = inttoptr i64 %128 to ptr
  %130 = load i64, ptr %129, align 8
  %131 = icmp eq i64 %130, 0
  br i1 %131, label %151, label %137
132:
  %133 = add i64 %105, 320
  %134 = inttoptr i64 %133 to ptr
  %135 = load i64, ptr %134, align 8
  %136 = shl i64 %135, 2
  br label %146
137:
  %138 = add i64 %105, 320
  %139 = inttoptr i64 %138 to ptr
  %140 = load i64, ptr %139, align 8
  %141 = shl i64 %140, 2
  %142 = add i64 %141, %106
  %143 = inttoptr i64 %142 to ptr
  %144 = load i32, ptr %143, align 4
  %145 = add i32 %144, 2
  br label %146
146:
  %147 = phi i64 [ %136, %132 ], [ %141, %137 ]
  %148 = phi i32 [ 3, %132 ], [ %145, %137 ]
  %149 = add i64 %147, %109
  %150 = inttoptr i64 %149 to ptr
  store i32 %148, ptr %150, align 4
  br label %151
151:
  %152 = add i64 %1, 72
  %153 = inttoptr i64 %152 to ptr
  store i64 1, ptr %153, align 8
  %154 = add i64 %1, 80
  %155 = inttoptr i64 %154 to ptr
  store i64 0, ptr %155, align 8
  %156 = add i64 %1, 224
  %157 = inttoptr i64 %156 to ptr
  store i64 0, ptr %157, align 8
  %158 = add i64 %1, 232
  %159 = inttoptr i64 %158 to ptr
  store i64 0, ptr %159, align 8
  %160 = add i64 %1, 240
  %161 = inttoptr i64 %160 to ptr
  store i64 0, ptr %161, align 8
  %162 = add i64 %1, 248
  %163 = inttoptr i64 %162 to ptr
  store i64 0, ptr %163, align 8
  %164 = add i64 %1, 256
  %165 = inttoptr i64 %164 to ptr
  store i64 0, ptr %165, align 8
  %166 = add i64 %105, 400
  %167 = inttoptr i64 %166 to ptr
  %168 = load i64, ptr %167, align 8
  %169 = icmp slt i64 %168, 1
  br i1 %169, label %486, label %170
170:
  %171 = add i64 %1, 264
  %172 = inttoptr i64 %171 to ptr
  br label %173
173:
  %174 = phi i64 [ 0, %170 ], [ %175, %173 ]
  %175 = add nuw nsw i64 %174, 1
  %176 = shl i64 %174, 3
  %177 = load i64, ptr %172, align 8
  %178 = add i64 %177, %176
  %179 = inttoptr i64 %178 to ptr
  store i64 0, ptr %179, align 8
  %180 = icmp eq i64 %175, %168
  br i1 %180, label %486, label %173
181:
  store i64 0, ptr %90, align 8
  %182 = load i64, ptr %92, align 8
  store i64 %182, ptr %95, align 8
  %183 = load i64, ptr %7, align 8
  %184 = add i64 %183, 168
  %185 = inttoptr i64 %184 to ptr
  %186 = load i64, ptr %185, align 8
  %187 = sub nsw i64 %97, %186
  store i64 %187, ptr %104, align 8
  %188 = load i64, ptr %7, align 8
  %189 = load i64, ptr %86, align 8
  %190 = load i64, ptr %108, align 8
  %191 = icmp eq i64 %189, 0
  br i1 %191, label %192, label %204
192:
  %193 = add i64 %1, 184
  %194 = inttoptr i64 %193 to ptr
  %195 = load i64, ptr %194, align 8
  %196 = add i64 %1, 56
  %197 = inttoptr i64 %196 to ptr
  store i64 %190, ptr %197, align 8
  %198 = add i64 %1, 64
  %199 = inttoptr i64 %198 to ptr
  store i64 %195, ptr %199, align 8
  %200 = add i64 %188, 344
  %201 = inttoptr i64 %200 to ptr
  %202 = load i64, ptr %201, align 8
  %203 = icmp eq i64 %202, 0
  br i1 %203, label %232, label %213
204:
  %205 = add i64 %1, 56
  %206 = inttoptr i64 %205 to ptr
  store i64 %189, ptr %206, align 8
  %207 = add i64 %1, 64
  %208 = inttoptr i64 %207 to ptr
  store i64 %190, ptr %208, align 8
  %209 = add i64 %188, 344
  %210 = inttoptr i64 %209 to ptr
  %211 = load i64, ptr %210, align 8
  %212 = icmp eq i64 %211, 0
  br i1 %212, label %232, label %218
213:
  %214 = add i64 %188, 320
  %215 = inttoptr i64 %214 to ptr
  %216 = load i64, ptr %215, align 8
  %217 = shl i64 %216, 2
  br label %227
218:
  %219 = add i64 %188, 320
  %220 = inttoptr i64 %219 to ptr
  %221 = load i64, ptr %220, align 8
  %222 = shl i64 %221, 2
  %223 = add i64 %222, %189
  %224 = inttoptr i64 %223 to ptr
  %225 = load i32, ptr %224, align 4
  %226 = add i32 %225, 2
  br label %227
227:
  %228 = phi i64 [ %217, %213 ], [ %222, %218 ]
  %229 = phi i32 [ 3, %213 ], [ %226, %218 ]
  %230 = add i64 %228, %190
  %231 = inttoptr i64 %230 to ptr
  store i32 %229, ptr %231, align 4
  br label %232
232:
  store i64 1, ptr %153, align 8
  store i64 0, ptr %155, align 8
  store i64 0, ptr %157, align 8
  store i64 0, ptr %159, align 8
  store i64 0, ptr %161, align 8
  store i64 0, ptr %163, align 8
  store i64 0, ptr %165, align 8
  %233 = add i64 %188, 400
  %234 = inttoptr i64 %233 to ptr
  %235 = load i64, ptr %234, align 8
  %236 = icmp slt i64 %235, 1
  br i1 %236, label %501, label %237
237:
  %238 = add i64 %1, 264
  %239 = inttoptr i64 %238 to ptr
  br label %240
240:
  %241 = phi i64 [ 0, %237 ], [ %242, %240 ]
  %242 = add nuw nsw i64 %241, 1
  %243 = shl i64 %241, 3
  %244 = load i64, ptr %239, align 8
  %245 = add i64 %244, %243
  %246 = inttoptr i64 %245 to ptr
  store i64 0, ptr %246, align 8
  %247 = icmp eq i64 %242, %235
  br i1 %247, label %501, label %240
248:
  %249 = add i64 %1, 280
  %250 = inttoptr i64 %249 to ptr
  %251 = load i64, ptr %250, align 8
  %252 = icmp eq i64 %251, 0
  br i1 %252, label %397, label %253
253:
  store i64 0, ptr %250, align 8
  %254 = add i64 %8, 336
  %255 = inttoptr i64 %254 to ptr
  %256 = load i64, ptr %255, align 8
  %257 = icmp eq i64 %256, 0
  br i1 %257, label %397, label %258
258:
  %259 = load i64, ptr %90, align 8
  %260 = icmp eq i64 %259, 0
  br i1 %260, label %261, label %397
261:
  %262 = load i64, ptr %157, align 8
  %263 = tail call i64 @llvm.smin.i64(i64 %4, i64 %262)
  %264 = load i64, ptr %7, align 8
  %265 = add i64 %264, 336
  %266 = inttoptr i64 %265 to ptr
  %267 = load i64, ptr %266, align 8
  %268 = add i64 %264, 328
  %269 = inttoptr i64 %268 to ptr
  %270 = load i64, ptr %269, align 8
  %271 = add i64 %270, %267
  %272 = shl i64 %271, 3
  %273 = load i64, ptr %95, align 8
  %274 = add nuw i64 %263, 31
  %275 = lshr i64 %274, 5
  %276 = icmp slt i64 %263, 1
  %277 = icmp eq i64 %275, 0
  %278 = select i1 %276, i1 true, i1 %277
  br i1 %278, label %397, label %279
279:
  %280 = shl nsw i64 %267, 3
  %281 = add i64 %280, %3
  %282 = add i64 %264, 368
  %283 = inttoptr i64 %282 to ptr
  %284 = add i64 %264, 312
  %285 = inttoptr i64 %284 to ptr
  %286 = add i64 %264, 360
  %287 = inttoptr i64 %286 to ptr
  %288 = add i64 %264, 352
  %289 = inttoptr i64 %288 to ptr
  %290 = add i64 %264, 320
  %291 = inttoptr i64 %290 to ptr
  %292 = add i64 %1, 184
  %293 = inttoptr i64 %292 to ptr
  %294 = add i64 %1, 56
  %295 = inttoptr i64 %294 to ptr
  %296 = add i64 %1, 64
  %297 = inttoptr i64 %296 to ptr
  br label %362
298:
  %299 = load i64, ptr %285, align 8
  %300 = load i64, ptr %287, align 8
  %301 = or i64 %300, %299
  %302 = load i64, ptr %289, align 8
  %303 = inttoptr i64 %302 to ptr
  %304 = tail call i64 %303(i64 %1, i64 %370, i64 %272, i64 %368, i64 %301)
  %305 = load i64, ptr %291, align 8
  %306 = shl i64 %305, 2
  %307 = add i64 %306, 8
  br label %308
308:
  %309 = phi i64 [ %307, %298 ], [ %272, %362 ]
  %310 = phi i64 [ %304, %298 ], [ %370, %362 ]
  %311 = icmp slt i64 %367, 1
  br i1 %311, label %360, label %373
312:
  %313 = add i64 %383, 432
  %314 = inttoptr i64 %313 to ptr
  %315 = load i64, ptr %314, align 8
  %316 = icmp slt i64 %315, 1
  br i1 %316, label %395, label %335
317:
  %318 = load i64, ptr %293, align 8
  store i64 %379, ptr %295, align 8
  store i64 %318, ptr %297, align 8
  %319 = load i64, ptr %95, align 8
  %320 = add i64 %383, 312
  %321 = inttoptr i64 %320 to ptr
  %322 = load i64, ptr %321, align 8
  %323 = load i64, ptr %492, align 8
  %324 = inttoptr i64 %323 to ptr
  %325 = tail call i64 %324(i64 %1, i64 %322)
  %326 = load i64, ptr %90, align 8
  %327 = icmp eq i64 %326, 0
  br i1 %327, label %328, label %334
328:
  %329 = load i64, ptr %95, align 8
  %330 = sub nsw i64 %329, %319
  %331 = freeze i64 %330
  %332 = ashr i64 %331, 2
  %333 = icmp slt i64 %332, 1
  br i1 %333, label %334, label %350
334:
  store i64 %319, ptr %95, align 8
  br label %395
335:
  %336 = phi i64 [ %337, %335 ], [ 0, %312 ]
  %337 = add nuw nsw i64 %336, 1
  %338 = shl i64 %336, 3
  %339 = add i64 %338, %393
  %340 = inttoptr i64 %339 to ptr
  %341 = load i64, ptr %340, align 8
  %342 = shl i64 %341, 2
  %343 = add i64 %342, %379
  %344 = inttoptr i64 %343 to ptr
  %345 = load i32, ptr %344, align 4
  %346 = shl i64 %336, 2
  %347 = add i64 %346, %382
  %348 = inttoptr i64 %347 to ptr
  store i32 %345, ptr %348, align 4
  %349 = icmp eq i64 %315, %337
  br i1 %349, label %395, label %335
350:
  %351 = phi i64 [ %352, %350 ], [ 0, %328 ]
  %352 = add nuw nsw i64 %351, 1
  %353 = shl i64 %351, 2
  %354 = add i64 %353, %319
  %355 = inttoptr i64 %354 to ptr
  %356 = load i32, ptr %355, align 4
  %357 = add i64 %353, %382
  %358 = inttoptr i64 %357 to ptr
  store i32 %356, ptr %358, align 4
  %359 = icmp eq i64 %352, %332
  br i1 %359, label %334, label %350
360:
  store i64 %273, ptr %95, align 8
  %361 = icmp sgt i64 %363, 1
  br i1 %361, label %362, label %397
362:
  %363 = phi i64 [ %275, %279 ], [ %365, %360 ]
  %364 = phi i64 [ 0, %279 ], [ %366, %360 ]
  %365 = add nsw i64 %363, -1
  %366 = add nuw i64 %364, 32
  %367 = sub nsw i64 %263, %364
  %368 = tail call i64 @llvm.smin.i64(i64 %367, i64 32)
  %369 = mul nsw i64 %364, %272
  %370 = add i64 %281, %369
  %371 = load i64, ptr %283, align 8
  %372 = icmp eq i64 %371, 0
  br i1 %372, label %308, label %298
373:
  %374 = phi i64 [ %376, %395 ], [ %368, %308 ]
  %375 = phi i64 [ %377, %395 ], [ 0, %308 ]
  %376 = add nsw i64 %374, -1
  %377 = add nuw nsw i64 %375, 1
  %378 = mul nsw i64 %375, %309
  %379 = add nsw i64 %378, %310
  %380 = add nuw nsw i64 %375, %364
  %381 = mul nsw i64 %380, %272
  %382 = add nsw i64 %381, %3
  %383 = load i64, ptr %7, align 8
  %384 = add i64 %383, 336
  %385 = inttoptr i64 %384 to ptr
  %386 = load i64, ptr %385, align 8
  %387 = shl i64 %386, 3
  %388 = add i64 %382, -8
  %389 = add i64 %388, %387
  %390 = inttoptr i64 %389 to ptr
  store i64 0, ptr %390, align 8
  %391 = add i64 %383, 424
  %392 = inttoptr i64 %391 to ptr
  %393 = load i64, ptr %392, align 8
  %394 = icmp eq i64 %393, 0
  br i1 %394, label %317, label %312
395:
  %396 = icmp samesign ugt i64 %374, 1
  br i1 %396, label %373, label %360
397:
  %398 = load i64, ptr %90, align 8
  %399 = icmp ne i64 %398, 0
  %400 = and i64 %398, 4
  %401 = icmp eq i64 %400, 0
  %402 = and i1 %399, %401
  br i1 %402, label %405, label %403
403:
  %404 = phi i8 [ %524, %515 ], [ 1, %397 ], [ 0, %405 ]
  store i8 %404, ptr %0, align 1
  ret void
405:
  %406 = add i64 %8, 64
  %407 = inttoptr i64 %406 to ptr
  %408 = load i64, ptr %407, align 8
  %409 = icmp eq i64 %408, 0
  br i1 %409, label %410, label %403
410:
  store i64 0, ptr %90, align 8
  %411 = load i64, ptr %92, align 8
  store i64 %411, ptr %95, align 8
  %412 = load i64, ptr %7, align 8
  %413 = add i64 %412, 168
  %414 = inttoptr i64 %413 to ptr
  %415 = load i64, ptr %414, align 8
  %416 = sub nsw i64 %97, %415
  store i64 %416, ptr %104, align 8
  %417 = load i64, ptr %7, align 8
  %418 = load i64, ptr %86, align 8
  %419 = load i64, ptr %108, align 8
  %420 = icmp eq i64 %418, 0
  br i1 %420, label %421, label %433
421:
  %422 = add i64 %1, 184
  %423 = inttoptr i64 %422 to ptr
  %424 = load i64, ptr %423, align 8
  %425 = add i64 %1, 56
  %426 = inttoptr i64 %425 to ptr
  store i64 %419, ptr %426, align 8
  %427 = add i64 %1, 64
  %428 = inttoptr i64 %427 to ptr
  store i64 %424, ptr %428, align 8
  %429 = add i64 %417, 344
  %430 = inttoptr i64 %429 to ptr
  %431 = load i64, ptr %430, align 8
  %432 = icmp eq i64 %431, 0
  br i1 %432, label %461, label %442
433:
  %434 = add i64 %1, 56
  %435 = inttoptr i64 %434 to ptr
  store i64 %418, ptr %435, align 8
  %436 = add i64 %1, 64
  %437 = inttoptr i64 %436 to ptr
  store i64 %419, ptr %437, align 8
  %438 = add i64 %417, 344
  %439 = inttoptr i64 %438 to ptr
  %440 = load i64, ptr %439, align 8
  %441 = icmp eq i64 %440, 0
  br i1 %441, label %461, label %447
442:
  %443 = add i64 %417, 320
  %444 = inttoptr i64 %443 to ptr
  %445 = load i64, ptr %444, align 8
  %446 = shl i64 %445, 2
  br label %456
447:
  %448 = add i64 %417, 320
  %449 = inttoptr i64 %448 to ptr
  %450 = load i64, ptr %449, align 8
  %451 = shl i64 %450, 2
  %452 = add i64 %451, %418
  %453 = inttoptr i64 %452 to ptr
  %454 = load i32, ptr %453, align 4
  %455 = add i32 %454, 2
  br label %456
456:
  %457 = phi i64 [ %446, %442 ], [ %451, %447 ]
  %458 = phi i32 [ 3, %442 ], [ %455, %447 ]
  %459 = add i64 %457, %419
  %460 = inttoptr i64 %459 to ptr
  store i32 %458, ptr %460, align 4
  br label %461
461:
  store i64 1, ptr %153, align 8
  store i64 0, ptr %155, align 8
  store i64 0, ptr %157, align 8
  store i64 0, ptr %159, align 8
  store i64 0, ptr %161, align 8
  store i64 0, ptr %163, align 8
  store i64 0, ptr %165, align 8
  %462 = add i64 %417, 400
  %463 = inttoptr i64 %462 to ptr
  %464 = load i64, ptr %463, align 8
  %465 = icmp slt i64 %464, 1
  br i1 %465, label %515, label %466
466:
  %467 = add i64 %1, 264
  %468 = inttoptr i64 %467 to ptr
  br label %469
469:
  %470 = phi i64 [ 0, %466 ], [ %471, %469 ]
  %471 = add nuw nsw i64 %470, 1
  %472 = shl i64 %470, 3
  %473 = load i64, ptr %468, align 8
  %474 = add i64 %473, %472
  %475 = inttoptr i64 %474 to ptr
  store i64 0, ptr %475, align 8
  %476 = icmp eq i64 %471, %464
  br i1 %476, label %515, label %469
477:
  %478 = add i64 %8, 448
  %479 = inttoptr i64 %478 to ptr
  %480 = load i64, ptr %479, align 8
  %481 = add i64 %1, 280
  %482 = inttoptr i64 %481 to ptr
  store i64 %480, ptr %482, align 8
  %483 = add i64 %8, 440
  %484 = inttoptr i64 %483 to ptr
  %485 = load i64, ptr %484, align 8
  br label %83
486:
  %487 = select i1 %9, i64 256, i64 264
  %488 = add i64 %8, %487
  %489 = inttoptr i64 %488 to ptr
  %490 = load i64, ptr %489, align 8
  %491 = add i64 %1, 88
  %492 = inttoptr i64 %491 to ptr
  %493 = load i64, ptr %492, align 8
  %494 = inttoptr i64 %493 to ptr
  %495 = tail call i64 %494(i64 %1, i64 %490)
  %496 = add i64 %1, 288
  %497 = inttoptr i64 %496 to ptr
  store i64 0, ptr %497, align 8
  %498 = load i64, ptr %90, align 8
  %499 = and i64 %498, 8
  %500 = icmp eq i64 %499, 0
  br i1 %500, label %248, label %181
501:
  %502 = add i64 %1, 384
  %503 = inttoptr i64 %502 to ptr
  %504 = load i64, ptr %503, align 8
  %505 = load i64, ptr %7, align 8
  %506 = add i64 %505, 224
  %507 = inttoptr i64 %506 to ptr
  %508 = load i64, ptr %507, align 8
  store i64 %508, ptr %503, align 8
  %509 = add i64 %8, 264
  %510 = inttoptr i64 %509 to ptr
  %511 = load i64, ptr %510, align 8
  %512 = load i64, ptr %492, align 8
  %513 = inttoptr i64 %512 to ptr
  %514 = tail call i64 %513(i64 %1, i64 %511)
  store i64 %504, ptr %503, align 8
  br label %248
515:
  store i64 2, ptr %90, align 8
  %516 = add i64 %8, 248
  %517 = inttoptr i64 %516 to ptr
  %518 = load i64, ptr %517, align 8
  %519 = inttoptr i64 %518 to ptr
  %520 = tail call i64 %519(i64 %1)
  %521 = load i64, ptr %90, align 8
  %522 = and i64 %521, 3
  %523 = icmp eq i64 %522, 0
  %524 = zext i1 %523 to i8
  br label %403
}
define i64 @list_steps(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i8, align 1
  store i8 0, ptr %5, align 1
  call fastcc void @0(ptr %5, i64 %0, i64 %1, i64 %2, i64 %3)
  %6 = load i8, ptr %5, align 1
  %7 = icmp eq i8 %6, 0
  br i1 %7, label %12, label %8
8:
  %9 = add i64 %0, 224
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  br label %12
12:
  %13 = phi i64 [ %11, %8 ], [ -1, %4 ]
  ret i64 %13
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define i64 @successors(i64 %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = alloca i8, align 1
  %8 = add i64 %5, 8
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = inttoptr i64 %5 to ptr
  store i64 0, ptr %11, align 8
  %12 = add i64 %10, 32
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = add i64 %14, 328
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = shl nsw i64 %17, 3
  %19 = add i64 %14, 336
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = shl nsw i64 %21, 4
  %23 = add i64 %18, %0
  %24 = add i64 %23, %22
  %25 = add nsw i64 %24, %18
  %26 = xor i64 %25, %0
  %27 = icmp slt i64 %26, 4096
  br i1 %27, label %28, label %119
28:
  %29 = add i64 %14, 88
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = icmp sgt i64 %31, 15
  br i1 %32, label %33, label %119
33:
  %34 = add i64 %14, 320
  %35 = inttoptr i64 %34 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = icmp slt i64 %36, 1
  br i1 %37, label %119, label %38
38:
  %39 = phi i64 [ %40, %38 ], [ 0, %33 ]
  %40 = add nuw nsw i64 %39, 1
  %41 = shl i64 %39, 2
  %42 = add i64 %41, %24
  %43 = inttoptr i64 %42 to ptr
  %44 = load i32, ptr %43, align 4
  %45 = zext i32 %44 to i64
  %46 = and i64 %45, 3
  %47 = icmp eq i64 %46, 0
  %48 = shl nuw nsw i64 %45, 1
  %49 = select i1 %47, i64 %48, i64 0
  %50 = add nsw i64 %49, %14
  %51 = inttoptr i64 %50 to ptr
  tail call void @llvm.prefetch.p0(ptr %51, i32 0, i32 3, i32 1)
  %52 = add nsw i64 %50, 56
  %53 = inttoptr i64 %52 to ptr
  tail call void @llvm.prefetch.p0(ptr %53, i32 0, i32 3, i32 1)
  %54 = icmp eq i64 %36, %40
  br i1 %54, label %119, label %38
55:
  store i8 0, ptr %7, align 1
  call fastcc void @0(ptr %7, i64 %10, i64 %0, i64 %1, i64 %2)
  %56 = load i8, ptr %7, align 1
  %57 = icmp eq i8 %56, 0
  br i1 %57, label %58, label %66
58:
  %59 = add i64 %4, 24
  %60 = inttoptr i64 %59 to ptr
  store i64 1, ptr %60, align 8
  %61 = load i64, ptr %121, align 8
  %62 = or i64 %61, 4
  store i64 %62, ptr %121, align 8
  %63 = lshr i64 %61, 2
  %64 = and i64 %63, 1
  %65 = xor i64 %64, 1
  br label %71
66:
  %67 = add i64 %10, 224
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = icmp sgt i64 %69, %2
  br i1 %70, label %138, label %77
71:
  %72 = phi i64 [ 8, %58 ], [ 24, %114 ]
  %73 = phi i64 [ %65, %58 ], [ 1, %114 ]
  %74 = phi i64 [ 0, %58 ], [ %69, %114 ]
  %75 = add i64 %72, %4
  %76 = inttoptr i64 %75 to ptr
  store i64 %73, ptr %76, align 8
  br label %138
77:
  %78 = add i64 %10, 232
  %79 = inttoptr i64 %78 to ptr
  %80 = load i64, ptr %79, align 8
  %81 = add i64 %10, 240
  %82 = inttoptr i64 %81 to ptr
  %83 = load i64, ptr %82, align 8
  %84 = add i64 %69, %83
  %85 = sub i64 %80, %84
  store i64 %85, ptr %11, align 8
  %86 = inttoptr i64 %4 to ptr
  %87 = load i64, ptr %86, align 8
  %88 = load i64, ptr %82, align 8
  %89 = add nsw i64 %88, %87
  store i64 %89, ptr %86, align 8
  %90 = load i64, ptr %13, align 8
  %91 = add i64 %90, 400
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = icmp slt i64 %93, 1
  br i1 %94, label %98, label %95
95:
  %96 = add i64 %10, 264
  %97 = inttoptr i64 %96 to ptr
  br label %125
98:
  %99 = add i64 %10, 248
  %100 = inttoptr i64 %99 to ptr
  %101 = load i64, ptr %100, align 8
  %102 = icmp eq i64 %101, 0
  br i1 %102, label %111, label %103
103:
  %104 = load i64, ptr %121, align 8
  %105 = or i64 %104, 2
  store i64 %105, ptr %121, align 8
  %106 = and i64 %104, 2
  %107 = icmp eq i64 %106, 0
  br i1 %107, label %108, label %111
108:
  %109 = add i64 %4, 16
  %110 = inttoptr i64 %109 to ptr
  store i64 1, ptr %110, align 8
  br label %111
111:
  %112 = load i64, ptr %79, align 8
  %113 = icmp eq i64 %112, 0
  br i1 %113, label %114, label %138
114:
  %115 = load i64, ptr %121, align 8
  %116 = or i64 %115, 8
  store i64 %116, ptr %121, align 8
  %117 = and i64 %115, 8
  %118 = icmp eq i64 %117, 0
  br i1 %118, label %138, label %71
119:
  %120 = add i64 %10, 296
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 8
  %123 = and i64 %122, 4
  %124 = icmp eq i64 %123, 0
  br i1 %124, label %55, label %58
125:
  %126 = phi i64 [ 0, %95 ], [ %127, %125 ]
  %127 = add nuw nsw i64 %126, 1
  %128 = shl i64 %126, 3
  %129 = add i64 %128, %3
  %130 = inttoptr i64 %129 to ptr
  %131 = load i64, ptr %130, align 8
  %132 = load i64, ptr %97, align 8
  %133 = add i64 %132, %128
  %134 = inttoptr i64 %133 to ptr
  %135 = load i64, ptr %134, align 8
  %136 = add nsw i64 %135, %131
  store i64 %136, ptr %130, align 8
  %137 = icmp eq i64 %127, %93
  br i1 %137, label %98, label %125
138:
  %139 = phi i64 [ %69, %111 ], [ %69, %66 ], [ %69, %114 ], [ %74, %71 ]
  ret i64 %139
}
define i64 @screen(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = add i64 %3, 8
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = add i64 %7, 296
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = and i64 %10, 1
  %12 = icmp eq i64 %11, 0
  br i1 %12, label %13, label %71
13:
  %14 = add i64 %7, 32
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = add i64 %7, 40
  %18 = inttoptr i64 %17 to ptr
  store i64 0, ptr %18, align 8
  %19 = add i64 %7, 112
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = add i64 %7, 48
  %23 = inttoptr i64 %22 to ptr
  store i64 %21, ptr %23, align 8
  %24 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %25 = ptrtoint ptr %24 to i64
  %26 = load i64, ptr %15, align 8
  %27 = add i64 %26, 168
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = sub nsw i64 %25, %29
  %31 = add i64 %7, 128
  %32 = inttoptr i64 %31 to ptr
  store i64 %30, ptr %32, align 8
  %33 = add i64 %16, 336
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = shl nsw i64 %35, 3
  %37 = add nsw i64 %36, %0
  %38 = add i64 %7, 184
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = add i64 %7, 56
  %42 = inttoptr i64 %41 to ptr
  store i64 %37, ptr %42, align 8
  %43 = add i64 %7, 64
  %44 = inttoptr i64 %43 to ptr
  store i64 %40, ptr %44, align 8
  %45 = add i64 %16, 272
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = icmp eq i64 %47, 0
  br i1 %48, label %49, label %57
49:
  %50 = load i64, ptr %18, align 8
  %51 = icmp eq i64 %50, 0
  br i1 %51, label %71, label %52
52:
  %53 = load i64, ptr %9, align 8
  %54 = or i64 %53, 1
  store i64 %54, ptr %9, align 8
  %55 = and i64 %53, 1
  %56 = xor i64 %55, 1
  br label %71
57:
  %58 = add i64 %7, 88
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = inttoptr i64 %60 to ptr
  %62 = tail call i64 %61(i64 %7, i64 %47)
  %63 = and i64 %62, -257
  %64 = icmp eq i64 %63, 2
  br i1 %64, label %69, label %65
65:
  %66 = load i64, ptr %18, align 8
  %67 = icmp eq i64 %66, 8
  br i1 %67, label %69, label %68
68:
  store i64 2, ptr %18, align 8
  br label %69
69:
  %70 = icmp eq i64 %62, 258
  br i1 %70, label %49, label %52
71:
  %72 = phi i64 [ %56, %52 ], [ 0, %4 ], [ 0, %49 ]
  ret i64 %72
}
define i64 @complete_row(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 40
  %4 = inttoptr i64 %3 to ptr
  store i64 0, ptr %4, align 8
  %5 = add i64 %0, 112
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = add i64 %0, 48
  %9 = inttoptr i64 %8 to ptr
  store i64 %7, ptr %9, align 8
  %10 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %11 = ptrtoint ptr %10 to i64
  %12 = add i64 %0, 32
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = add i64 %14, 168
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = sub nsw i64 %11, %17
  %19 = add i64 %0, 128
  %20 = inttoptr i64 %19 to ptr
  store i64 %18, ptr %20, align 8
  %21 = load i64, ptr %13, align 8
  %22 = add i64 %21, 336
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = icmp eq i64 %24, 0
  br i1 %25, label %124, label %26
26:
  %27 = shl nsw i64 %24, 3
  %28 = load i64, ptr %9, align 8
  %29 = add i64 %27, %1
  %30 = add i64 %21, 368
  %31 = inttoptr i64 %30 to ptr
  %32 = add i64 %0, 184
  %33 = inttoptr i64 %32 to ptr
  %34 = add i64 %0, 56
  %35 = inttoptr i64 %34 to ptr
  %36 = add i64 %0, 64
  %37 = inttoptr i64 %36 to ptr
  %38 = add i64 %0, 88
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %31, align 8
  %41 = icmp eq i64 %40, 0
  br i1 %41, label %111, label %42
42:
  %43 = add i64 %21, 352
  %44 = inttoptr i64 %43 to ptr
  %45 = add i64 %21, 360
  %46 = inttoptr i64 %45 to ptr
  %47 = add i64 %21, 312
  %48 = inttoptr i64 %47 to ptr
  %49 = add i64 %21, 328
  %50 = inttoptr i64 %49 to ptr
  %51 = load i64, ptr %50, align 8
  %52 = add i64 %51, %24
  %53 = shl i64 %52, 3
  %54 = load i64, ptr %48, align 8
  %55 = load i64, ptr %46, align 8
  %56 = or i64 %55, %54
  %57 = load i64, ptr %44, align 8
  %58 = inttoptr i64 %57 to ptr
  %59 = tail call i64 %58(i64 %0, i64 %29, i64 %53, i64 1, i64 %56)
  %60 = load i64, ptr %13, align 8
  %61 = add i64 %60, 336
  %62 = inttoptr i64 %61 to ptr
  br label %111
63:
  %64 = add i64 %113, 432
  %65 = inttoptr i64 %64 to ptr
  %66 = load i64, ptr %65, align 8
  %67 = icmp slt i64 %66, 1
  br i1 %67, label %110, label %85
68:
  %69 = load i64, ptr %33, align 8
  store i64 %114, ptr %35, align 8
  store i64 %69, ptr %37, align 8
  %70 = load i64, ptr %9, align 8
  %71 = add i64 %113, 312
  %72 = inttoptr i64 %71 to ptr
  %73 = load i64, ptr %72, align 8
  %74 = load i64, ptr %39, align 8
  %75 = inttoptr i64 %74 to ptr
  %76 = tail call i64 %75(i64 %0, i64 %73)
  %77 = load i64, ptr %4, align 8
  %78 = icmp eq i64 %77, 0
  br i1 %78, label %79, label %110
79:
  %80 = load i64, ptr %9, align 8
  %81 = sub nsw i64 %80, %70
  %82 = freeze i64 %81
  %83 = ashr i64 %82, 2
  %84 = icmp slt i64 %83, 1
  br i1 %84, label %110, label %100
85:
  %86 = phi i64 [ %87, %85 ], [ 0, %63 ]
  %87 = add nuw nsw i64 %86, 1
  %88 = shl i64 %86, 3
  %89 = add i64 %88, %122
  %90 = inttoptr i64 %89 to ptr
  %91 = load i64, ptr %90, align 8
  %92 = shl i64 %91, 2
  %93 = add i64 %92, %114
  %94 = inttoptr i64 %93 to ptr
  %95 = load i32, ptr %94, align 4
  %96 = shl i64 %86, 2
  %97 = add i64 %96, %1
  %98 = inttoptr i64 %97 to ptr
  store i32 %95, ptr %98, align 4
  %99 = icmp eq i64 %66, %87
  br i1 %99, label %110, label %85
100:
  %101 = phi i64 [ %102, %100 ], [ 0, %79 ]
  %102 = add nuw nsw i64 %101, 1
  %103 = shl i64 %101, 2
  %104 = add i64 %103, %70
  %105 = inttoptr i64 %104 to ptr
  %106 = load i32, ptr %105, align 4
  %107 = add i64 %103, %1
  %108 = inttoptr i64 %107 to ptr
  store i32 %106, ptr %108, align 4
  %109 = icmp eq i64 %102, %83
  br i1 %109, label %110, label %100
110:
  store i64 %28, ptr %9, align 8
  br label %124
111:
  %112 = phi ptr [ %62, %42 ], [ %23, %26 ]
  %113 = phi i64 [ %60, %42 ], [ %21, %26 ]
  %114 = phi i64 [ %59, %42 ], [ %29, %26 ]
  %115 = load i64, ptr %112, align 8
  %116 = shl i64 %115, 3
  %117 = add i64 %1, -8
  %118 = add i64 %117, %116
  %119 = inttoptr i64 %118 to ptr
  store i64 0, ptr %119, align 8
  %120 = add i64 %113, 424
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 8
  %123 = icmp eq i64 %122, 0
  br i1 %123, label %68, label %63
124:
  %125 = load i64, ptr %4, align 8
  ret i64 %125
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @collect_edges(i64 %0, ptr readonly %1, i64 %2, ptr %3, i64 %4, i64 %5, i64 %6, ptr %7, i64 %8, ptr writeonly %9, i64 %10, i64 %11) nounwind {
  %13 = alloca i8, align 1
  %14 = add i64 %0, 32
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = add i64 %16, 336
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = shl nsw i64 %19, 3
  %21 = add i64 %16, 328
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = ptrtoint ptr %3 to i64
  %25 = add nsw i64 %8, -1
  %26 = icmp slt i64 %8, 2
  %27 = select i1 %26, i64 0, i64 %25
  %28 = icmp sgt i64 %27, 0
  br i1 %28, label %29, label %584
29:
  %30 = load i64, ptr %7, align 8
  %31 = getelementptr i8, ptr %1, i64 432
  %32 = load i64, ptr %31, align 8
  %33 = getelementptr i8, ptr %1, i64 64
  %34 = shl nsw i64 %5, 3
  %35 = add i64 %0, 224
  %36 = inttoptr i64 %35 to ptr
  %37 = add i64 %0, 112
  %38 = inttoptr i64 %37 to ptr
  %39 = icmp sgt i64 %32, 4
  %40 = add nsw i64 %32, -1
  %41 = icmp slt i64 %32, 2
  %42 = and i64 %40, -9223372036854775807
  %43 = icmp eq i64 %42, 1
  %44 = icmp ugt i64 %40, 1
  %45 = zext i1 %44 to i64
  %46 = zext i1 %43 to i64
  %47 = add nuw nsw i64 %46, %45
  %48 = and i64 %32, 1
  %49 = icmp eq i64 %48, 0
  %50 = shl i64 %40, 3
  %51 = tail call i64 @llvm.usub.sat.i64(i64 %32, i64 12)
  %52 = icmp sgt i64 %51, 0
  %53 = shl nsw i64 %51, 3
  %54 = sub nsw i64 %32, %51
  %55 = shl i64 %54, 2
  %56 = and i64 %55, -8
  %57 = add i64 %56, -16
  %58 = shl i64 %32, 3
  %59 = add i64 %58, -32
  %60 = getelementptr i8, ptr %1, i64 104
  %61 = getelementptr i8, ptr %1, i64 96
  %62 = icmp sgt i64 %32, 3
  %63 = and i64 %32, 2
  %64 = icmp eq i64 %63, 0
  %65 = add nsw i64 %54, -4
  %66 = shl i64 %65, 2
  %67 = and i64 %66, -8
  %68 = shl i64 %65, 3
  %69 = icmp eq i64 %11, 0
  %70 = shl nsw i64 %23, 3
  %71 = icmp sgt i64 %23, 3
  %72 = and i64 %23, 2
  %73 = icmp eq i64 %72, 0
  %74 = and i64 %23, 1
  %75 = icmp eq i64 %74, 0
  %76 = add i64 %0, 192
  %77 = inttoptr i64 %76 to ptr
  %78 = tail call i64 @llvm.usub.sat.i64(i64 %23, i64 12)
  %79 = icmp sgt i64 %78, 0
  %80 = shl nsw i64 %78, 3
  %81 = sub nsw i64 %23, %78
  %82 = add nsw i64 %81, -4
  %83 = shl i64 %82, 2
  %84 = and i64 %83, -8
  %85 = shl i64 %82, 3
  %86 = icmp eq i64 %47, 0
  %87 = select i1 %41, i1 true, i1 %86
  br label %88
88:
  %89 = phi i64 [ %30, %29 ], [ %311, %310 ]
  %90 = phi i64 [ 0, %29 ], [ %91, %310 ]
  %91 = add nuw nsw i64 %90, 1
  %92 = add nsw i64 %90, %6
  %93 = load i64, ptr %33, align 8
  %94 = mul nsw i64 %92, %34
  %95 = add nsw i64 %94, %93
  %96 = load i64, ptr %15, align 8
  %97 = add i64 %96, 328
  %98 = inttoptr i64 %97 to ptr
  %99 = load i64, ptr %98, align 8
  %100 = shl nsw i64 %99, 3
  %101 = add i64 %96, 336
  %102 = inttoptr i64 %101 to ptr
  %103 = load i64, ptr %102, align 8
  %104 = shl nsw i64 %103, 4
  %105 = add i64 %100, %95
  %106 = add i64 %105, %104
  %107 = add nsw i64 %106, %100
  %108 = xor i64 %107, %95
  %109 = icmp slt i64 %108, 4096
  br i1 %109, label %110, label %315
110:
  %111 = add i64 %96, 88
  %112 = inttoptr i64 %111 to ptr
  %113 = load i64, ptr %112, align 8
  %114 = icmp sgt i64 %113, 15
  br i1 %114, label %115, label %315
115:
  %116 = add i64 %96, 320
  %117 = inttoptr i64 %116 to ptr
  %118 = load i64, ptr %117, align 8
  %119 = icmp slt i64 %118, 1
  br i1 %119, label %315, label %120
120:
  %121 = phi i64 [ %122, %120 ], [ 0, %115 ]
  %122 = add nuw nsw i64 %121, 1
  %123 = shl i64 %121, 2
  %124 = add i64 %123, %106
  %125 = inttoptr i64 %124 to ptr
  %126 = load i32, ptr %125, align 4
  %127 = zext i32 %126 to i64
  %128 = and i64 %127, 3
  %129 = icmp eq i64 %128, 0
  %130 = shl nuw nsw i64 %127, 1
  %131 = select i1 %129, i64 %130, i64 0
  %132 = add nsw i64 %131, %96
  %133 = inttoptr i64 %132 to ptr
  tail call void @llvm.prefetch.p0(ptr %133, i32 0, i32 3, i32 1)
  %134 = add nsw i64 %132, 56
  %135 = inttoptr i64 %134 to ptr
  tail call void @llvm.prefetch.p0(ptr %135, i32 0, i32 3, i32 1)
  %136 = icmp eq i64 %118, %122
  br i1 %136, label %315, label %120
137:
  %138 = load i64, ptr %36, align 8
  %139 = icmp sgt i64 %138, %4
  %140 = add nsw i64 %138, %89
  %141 = icmp sgt i64 %140, %10
  %142 = select i1 %139, i1 true, i1 %141
  br i1 %142, label %584, label %143
143:
  %144 = load i64, ptr %38, align 8
  %145 = icmp slt i64 %138, 1
  br i1 %145, label %310, label %318
146:
  br i1 %52, label %147, label %189
147:
  %148 = phi i64 [ %187, %147 ], [ 0, %146 ]
  %149 = phi i64 [ %186, %147 ], [ -7046029254386353131, %146 ]
  %150 = shl nsw i64 %148, 3
  %151 = add nsw i64 %150, %322
  %152 = inttoptr i64 %151 to ptr
  %153 = load <8 x i32>, ptr %152, align 8
  %154 = add i64 %151, 32
  %155 = inttoptr i64 %154 to ptr
  %156 = load <8 x i32>, ptr %155, align 8
  %157 = add i64 %151, 64
  %158 = inttoptr i64 %157 to ptr
  %159 = load <8 x i32>, ptr %158, align 8
  %160 = add <8 x i32> %153, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %161 = bitcast <8 x i32> %160 to <4 x i64>
  %162 = bitcast <8 x i32> %160 to <4 x i64>
  %163 = and <4 x i64> %162, splat (i64 4294967295)
  %164 = lshr <4 x i64> %161, splat (i64 32)
  %165 = mul nuw <4 x i64> %163, %164
  %166 = add <8 x i32> %156, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %167 = bitcast <8 x i32> %166 to <4 x i64>
  %168 = bitcast <8 x i32> %166 to <4 x i64>
  %169 = and <4 x i64> %168, splat (i64 4294967295)
  %170 = lshr <4 x i64> %167, splat (i64 32)
  %171 = mul nuw <4 x i64> %169, %170
  %172 = add <8 x i32> %159, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %173 = bitcast <8 x i32> %172 to <4 x i64>
  %174 = bitcast <8 x i32> %172 to <4 x i64>
  %175 = and <4 x i64> %174, splat (i64 4294967295)
  %176 = lshr <4 x i64> %173, splat (i64 32)
  %177 = mul nuw <4 x i64> %175, %176
  %178 = add <4 x i64> %171, %165
  %179 = add <4 x i64> %178, %177
  %180 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %179)
  %181 = xor i64 %180, %149
  %182 = zext i64 %181 to i128
  %183 = mul nuw i128 %182, 15485907386658061715
  %184 = lshr i128 %183, 64
  %185 = xor i128 %184, %183
  %186 = trunc i128 %185 to i64
  %187 = add nuw nsw i64 %148, 12
  %188 = icmp slt i64 %187, %51
  br i1 %188, label %147, label %189
189:
  %190 = phi i64 [ -7046029254386353131, %146 ], [ %186, %147 ]
  %191 = add nsw i64 %322, %53
  %192 = inttoptr i64 %191 to ptr
  %193 = load <8 x i32>, ptr %192, align 8
  %194 = add i64 %57, %191
  %195 = inttoptr i64 %194 to ptr
  %196 = load <8 x i32>, ptr %195, align 8
  %197 = add i64 %59, %322
  %198 = inttoptr i64 %197 to ptr
  %199 = load <8 x i32>, ptr %198, align 8
  %200 = add <8 x i32> %193, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %201 = bitcast <8 x i32> %200 to <4 x i64>
  %202 = bitcast <8 x i32> %200 to <4 x i64>
  %203 = and <4 x i64> %202, splat (i64 4294967295)
  %204 = lshr <4 x i64> %201, splat (i64 32)
  %205 = mul nuw <4 x i64> %203, %204
  %206 = add <8 x i32> %196, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %207 = bitcast <8 x i32> %206 to <4 x i64>
  %208 = bitcast <8 x i32> %206 to <4 x i64>
  %209 = and <4 x i64> %208, splat (i64 4294967295)
  %210 = lshr <4 x i64> %207, splat (i64 32)
  %211 = mul nuw <4 x i64> %209, %210
  %212 = add <8 x i32> %199, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %213 = bitcast <8 x i32> %212 to <4 x i64>
  %214 = bitcast <8 x i32> %212 to <4 x i64>
  %215 = and <4 x i64> %214, splat (i64 4294967295)
  %216 = lshr <4 x i64> %213, splat (i64 32)
  %217 = mul nuw <4 x i64> %215, %216
  %218 = add <4 x i64> %211, %205
  %219 = add <4 x i64> %218, %217
  %220 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %219)
  %221 = xor i64 %220, %190
  %222 = zext i64 %221 to i128
  %223 = mul nuw i128 %222, 15485907386658061715
  %224 = lshr i128 %223, 64
  %225 = xor i128 %224, %223
  %226 = trunc i128 %225 to i64
  br label %323
227:
  br i1 %87, label %228, label %245
228:
  %229 = phi i64 [ -7046029254386353131, %227 ], [ %267, %247 ]
  br i1 %49, label %235, label %230
230:
  %231 = add i64 %322, %50
  %232 = inttoptr i64 %231 to ptr
  %233 = load i64, ptr %232, align 8
  %234 = xor i64 %233, %229
  br label %235
235:
  %236 = phi i64 [ %234, %230 ], [ %229, %228 ]
  %237 = lshr i64 %236, 32
  %238 = xor i64 %237, %236
  %239 = mul i64 %238, -2960836687051489901
  %240 = lshr i64 %239, 32
  %241 = xor i64 %240, %239
  %242 = mul i64 %241, -2960836687051489901
  %243 = lshr i64 %242, 32
  %244 = xor i64 %243, %242
  br label %323
245:
  %246 = add i64 %322, 8
  br label %247
247:
  %248 = phi i64 [ -7046029254386353131, %245 ], [ %267, %247 ]
  %249 = phi i64 [ 0, %245 ], [ %252, %247 ]
  %250 = phi i64 [ %47, %245 ], [ %251, %247 ]
  %251 = add nsw i64 %250, -1
  %252 = add nuw nsw i64 %249, 2
  %253 = shl i64 %249, 3
  %254 = add i64 %253, %322
  %255 = inttoptr i64 %254 to ptr
  %256 = load i64, ptr %255, align 8
  %257 = xor i64 %256, -2960836687051489901
  %258 = add i64 %246, %253
  %259 = inttoptr i64 %258 to ptr
  %260 = load i64, ptr %259, align 8
  %261 = xor i64 %260, %248
  %262 = zext i64 %257 to i128
  %263 = zext i64 %261 to i128
  %264 = mul nuw i128 %263, %262
  %265 = lshr i128 %264, 64
  %266 = xor i128 %265, %264
  %267 = trunc i128 %266 to i64
  %268 = icmp sgt i64 %250, 1
  br i1 %268, label %247, label %228
269:
  %270 = icmp ne i64 %492, %92
  br i1 %69, label %305, label %271
271:
  %272 = add nsw i64 %346, %20
  %273 = mul nsw i64 %70, %338
  %274 = add nsw i64 %273, %11
  br i1 %71, label %275, label %286
275:
  %276 = phi i64 [ %283, %275 ], [ 0, %271 ]
  %277 = shl nsw i64 %276, 3
  %278 = add nsw i64 %277, %272
  %279 = add nsw i64 %277, %274
  %280 = inttoptr i64 %278 to ptr
  %281 = load <4 x i64>, ptr %280, align 8
  %282 = inttoptr i64 %279 to ptr
  store <4 x i64> %281, ptr %282, align 8
  %283 = add nuw nsw i64 %276, 4
  %284 = add nuw nsw i64 %276, 8
  %285 = icmp sgt i64 %284, %23
  br i1 %285, label %286, label %275
286:
  %287 = phi i64 [ 0, %271 ], [ %283, %275 ]
  br i1 %73, label %296, label %288
288:
  %289 = shl nsw i64 %287, 3
  %290 = add nsw i64 %289, %272
  %291 = add nsw i64 %289, %274
  %292 = inttoptr i64 %290 to ptr
  %293 = load <2 x i64>, ptr %292, align 8
  %294 = inttoptr i64 %291 to ptr
  store <2 x i64> %293, ptr %294, align 8
  %295 = add nsw i64 %287, 2
  br label %296
296:
  %297 = phi i64 [ %295, %288 ], [ %287, %286 ]
  br i1 %75, label %494, label %298
298:
  %299 = shl i64 %297, 3
  %300 = add i64 %299, %272
  %301 = inttoptr i64 %300 to ptr
  %302 = load i64, ptr %301, align 8
  %303 = add i64 %299, %274
  %304 = inttoptr i64 %303 to ptr
  store i64 %302, ptr %304, align 8
  br label %494
305:
  %306 = phi i1 [ %583, %581 ], [ %270, %269 ]
  %307 = zext i1 %306 to i64
  %308 = add nsw i64 %338, %307
  %309 = icmp eq i64 %138, %340
  br i1 %309, label %310, label %337
310:
  %311 = phi i64 [ %89, %143 ], [ %308, %305 ]
  %312 = getelementptr i64, ptr %7, i64 %90
  %313 = getelementptr i8, ptr %312, i64 8
  store i64 %311, ptr %313, align 8
  %314 = icmp eq i64 %91, %27
  br i1 %314, label %584, label %88
315:
  store i8 0, ptr %13, align 1
  call fastcc void @0(ptr %13, i64 %0, i64 %95, i64 %24, i64 %4)
  %316 = load i8, ptr %13, align 1
  %317 = icmp eq i8 %316, 0
  br i1 %317, label %584, label %137
318:
  %319 = phi i64 [ %320, %323 ], [ 0, %143 ]
  %320 = add nuw nsw i64 %319, 1
  %321 = mul nsw i64 %319, %34
  %322 = add nsw i64 %321, %24
  br i1 %39, label %146, label %227
323:
  %324 = phi i64 [ %226, %189 ], [ %244, %235 ]
  %325 = or i64 %324, 4294967296
  %326 = shl i64 %319, 3
  %327 = add i64 %326, %144
  %328 = inttoptr i64 %327 to ptr
  store i64 %325, ptr %328, align 8
  %329 = load i64, ptr %60, align 8
  %330 = sub nsw i64 64, %329
  %331 = lshr i64 %325, %330
  %332 = shl nsw i64 %331, 6
  %333 = load i64, ptr %61, align 8
  %334 = add nsw i64 %332, %333
  %335 = inttoptr i64 %334 to ptr
  tail call void @llvm.prefetch.p0(ptr %335, i32 0, i32 3, i32 1)
  %336 = icmp eq i64 %138, %320
  br i1 %336, label %337, label %318
337:
  %338 = phi i64 [ %308, %305 ], [ %89, %323 ]
  %339 = phi i64 [ %340, %305 ], [ 0, %323 ]
  %340 = add nuw nsw i64 %339, 1
  %341 = shl i64 %339, 3
  %342 = add i64 %341, %144
  %343 = inttoptr i64 %342 to ptr
  %344 = load i64, ptr %343, align 8
  %345 = mul nsw i64 %339, %34
  %346 = add nsw i64 %345, %24
  %347 = load i64, ptr %61, align 8
  %348 = load i64, ptr %60, align 8
  %349 = load i64, ptr %33, align 8
  %350 = shl i64 64, %348
  %351 = add nsw i64 %350, -1
  %352 = sub nsw i64 64, %348
  %353 = lshr i64 %344, %352
  %354 = shl nsw i64 %353, 6
  %355 = lshr i64 %344, 32
  %356 = trunc nuw i64 %355 to i32
  %357 = insertelement <8 x i32> poison, i32 %356, i64 0
  %358 = shufflevector <8 x i32> %357, <8 x i32> poison, <8 x i32> zeroinitializer
  %359 = inttoptr i64 %346 to ptr
  %360 = add nsw i64 %346, %53
  %361 = inttoptr i64 %360 to ptr
  %362 = add i64 %360, %67
  %363 = inttoptr i64 %362 to ptr
  %364 = add i64 %360, %68
  %365 = inttoptr i64 %364 to ptr
  br label %366
366:
  %367 = phi i64 [ %354, %337 ], [ %481, %479 ]
  %368 = add nsw i64 %367, %347
  %369 = inttoptr i64 %368 to ptr
  %370 = load <16 x i32>, ptr %369, align 64
  %371 = shufflevector <16 x i32> %370, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %372 = icmp eq <8 x i32> %371, %358
  %373 = bitcast <8 x i1> %372 to i8
  %374 = icmp eq i8 %373, 0
  br i1 %374, label %470, label %375
375:
  %376 = zext i8 %373 to i64
  br label %377
377:
  %378 = phi i64 [ %468, %466 ], [ %376, %375 ]
  %379 = tail call i64 @llvm.cttz.i64(i64 %378, i1 false)
  %380 = shl nuw nsw i64 %379, 3
  %381 = add i64 %380, %368
  %382 = inttoptr i64 %381 to ptr
  %383 = load i64, ptr %382, align 8
  %384 = and i64 %383, 4294967295
  %385 = add nsw i64 %384, -1
  %386 = mul nsw i64 %385, %34
  %387 = add nsw i64 %386, %349
  br i1 %62, label %388, label %445
388:
  br i1 %52, label %389, label %422
389:
  %390 = phi i64 [ %419, %389 ], [ 0, %388 ]
  %391 = phi i64 [ %420, %389 ], [ 0, %388 ]
  %392 = shl nsw i64 %391, 3
  %393 = add nsw i64 %392, %387
  %394 = add nsw i64 %392, %346
  %395 = inttoptr i64 %393 to ptr
  %396 = load <4 x i64>, ptr %395, align 8
  %397 = add i64 %393, 32
  %398 = inttoptr i64 %397 to ptr
  %399 = load <4 x i64>, ptr %398, align 8
  %400 = add i64 %393, 64
  %401 = inttoptr i64 %400 to ptr
  %402 = load <4 x i64>, ptr %401, align 8
  %403 = inttoptr i64 %394 to ptr
  %404 = load <4 x i64>, ptr %403, align 8
  %405 = add i64 %394, 32
  %406 = inttoptr i64 %405 to ptr
  %407 = load <4 x i64>, ptr %406, align 8
  %408 = add i64 %394, 64
  %409 = inttoptr i64 %408 to ptr
  %410 = load <4 x i64>, ptr %409, align 8
  %411 = icmp ne <4 x i64> %396, %404
  %412 = icmp ne <4 x i64> %399, %407
  %413 = or <4 x i1> %411, %412
  %414 = icmp ne <4 x i64> %402, %410
  %415 = or <4 x i1> %413, %414
  %416 = bitcast <4 x i1> %415 to i4
  %417 = icmp ne i4 %416, 0
  %418 = zext i1 %417 to i64
  %419 = or i64 %390, %418
  %420 = add nuw nsw i64 %391, 12
  %421 = icmp slt i64 %420, %51
  br i1 %421, label %389, label %422
422:
  %423 = phi i64 [ 0, %388 ], [ %419, %389 ]
  %424 = add nsw i64 %387, %53
  %425 = inttoptr i64 %424 to ptr
  %426 = load <4 x i64>, ptr %425, align 8
  %427 = add i64 %424, %67
  %428 = inttoptr i64 %427 to ptr
  %429 = load <4 x i64>, ptr %428, align 8
  %430 = add i64 %424, %68
  %431 = inttoptr i64 %430 to ptr
  %432 = load <4 x i64>, ptr %431, align 8
  %433 = load <4 x i64>, ptr %361, align 8
  %434 = load <4 x i64>, ptr %363, align 8
  %435 = load <4 x i64>, ptr %365, align 8
  %436 = icmp ne <4 x i64> %426, %433
  %437 = icmp ne <4 x i64> %429, %434
  %438 = or <4 x i1> %436, %437
  %439 = icmp ne <4 x i64> %432, %435
  %440 = or <4 x i1> %438, %439
  %441 = bitcast <4 x i1> %440 to i4
  %442 = icmp ne i4 %441, 0
  %443 = zext i1 %442 to i64
  %444 = or i64 %423, %443
  br label %482
445:
  br i1 %64, label %453, label %446
446:
  %447 = inttoptr i64 %387 to ptr
  %448 = load <2 x i64>, ptr %447, align 8
  %449 = load <2 x i64>, ptr %359, align 8
  %450 = icmp ne <2 x i64> %448, %449
  %451 = bitcast <2 x i1> %450 to i2
  %452 = zext i2 %451 to i64
  br label %453
453:
  %454 = phi i64 [ %452, %446 ], [ 0, %445 ]
  %455 = phi i64 [ 16, %446 ], [ 0, %445 ]
  br i1 %49, label %482, label %456
456:
  %457 = add i64 %455, %387
  %458 = inttoptr i64 %457 to ptr
  %459 = load i64, ptr %458, align 8
  %460 = add i64 %455, %346
  %461 = inttoptr i64 %460 to ptr
  %462 = load i64, ptr %461, align 8
  %463 = icmp ne i64 %459, %462
  %464 = zext i1 %463 to i64
  %465 = or i64 %454, %464
  br label %482
466:
  %467 = add nsw i64 %378, -1
  %468 = and i64 %467, %378
  %469 = icmp eq i64 %468, 0
  br i1 %469, label %470, label %377
470:
  %471 = icmp eq <8 x i32> %371, zeroinitializer
  %472 = bitcast <8 x i1> %471 to i8
  %473 = icmp eq i8 %472, 0
  br i1 %473, label %479, label %474
474:
  %475 = icmp slt i64 %338, 0
  %476 = select i1 %475, i64 %10, i64 0
  %477 = getelementptr i32, ptr %9, i64 %338
  %478 = getelementptr i32, ptr %477, i64 %476
  store i32 -1, ptr %478, align 4
  br label %584
479:
  %480 = add nsw i64 %367, 64
  %481 = and i64 %480, %351
  br label %366
482:
  %483 = phi i64 [ %444, %422 ], [ %465, %456 ], [ %454, %453 ]
  %484 = icmp eq i64 %483, 0
  br i1 %484, label %485, label %466
485:
  %486 = icmp slt i64 %338, 0
  %487 = select i1 %486, i64 %10, i64 0
  %488 = getelementptr i32, ptr %9, i64 %338
  %489 = getelementptr i32, ptr %488, i64 %487
  %490 = trunc i64 %385 to i32
  store i32 %490, ptr %489, align 4
  %491 = shl i64 %385, 32
  %492 = ashr exact i64 %491, 32
  %493 = icmp slt i64 %492, 0
  br i1 %493, label %584, label %269
494:
  %495 = load i64, ptr %77, align 8
  br i1 %71, label %496, label %559
496:
  br i1 %79, label %497, label %530
497:
  %498 = phi i64 [ %528, %497 ], [ 0, %496 ]
  %499 = phi i64 [ %527, %497 ], [ 0, %496 ]
  %500 = shl nsw i64 %498, 3
  %501 = add nsw i64 %500, %272
  %502 = add nsw i64 %500, %495
  %503 = inttoptr i64 %501 to ptr
  %504 = load <4 x i64>, ptr %503, align 8
  %505 = add i64 %501, 32
  %506 = inttoptr i64 %505 to ptr
  %507 = load <4 x i64>, ptr %506, align 8
  %508 = add i64 %501, 64
  %509 = inttoptr i64 %508 to ptr
  %510 = load <4 x i64>, ptr %509, align 8
  %511 = inttoptr i64 %502 to ptr
  %512 = load <4 x i64>, ptr %511, align 8
  %513 = add i64 %502, 32
  %514 = inttoptr i64 %513 to ptr
  %515 = load <4 x i64>, ptr %514, align 8
  %516 = add i64 %502, 64
  %517 = inttoptr i64 %516 to ptr
  %518 = load <4 x i64>, ptr %517, align 8
  %519 = icmp ne <4 x i64> %504, %512
  %520 = icmp ne <4 x i64> %507, %515
  %521 = or <4 x i1> %519, %520
  %522 = icmp ne <4 x i64> %510, %518
  %523 = or <4 x i1> %521, %522
  %524 = bitcast <4 x i1> %523 to i4
  %525 = icmp ne i4 %524, 0
  %526 = zext i1 %525 to i64
  %527 = or i64 %499, %526
  %528 = add nuw nsw i64 %498, 12
  %529 = icmp slt i64 %528, %78
  br i1 %529, label %497, label %530
530:
  %531 = phi i64 [ 0, %496 ], [ %527, %497 ]
  %532 = add nsw i64 %272, %80
  %533 = add nsw i64 %495, %80
  %534 = inttoptr i64 %532 to ptr
  %535 = load <4 x i64>, ptr %534, align 8
  %536 = add i64 %532, %84
  %537 = inttoptr i64 %536 to ptr
  %538 = load <4 x i64>, ptr %537, align 8
  %539 = add i64 %532, %85
  %540 = inttoptr i64 %539 to ptr
  %541 = load <4 x i64>, ptr %540, align 8
  %542 = inttoptr i64 %533 to ptr
  %543 = load <4 x i64>, ptr %542, align 8
  %544 = add i64 %533, %84
  %545 = inttoptr i64 %544 to ptr
  %546 = load <4 x i64>, ptr %545, align 8
  %547 = add i64 %533, %85
  %548 = inttoptr i64 %547 to ptr
  %549 = load <4 x i64>, ptr %548, align 8
  %550 = icmp ne <4 x i64> %535, %543
  %551 = icmp ne <4 x i64> %538, %546
  %552 = or <4 x i1> %550, %551
  %553 = icmp ne <4 x i64> %541, %549
  %554 = or <4 x i1> %552, %553
  %555 = bitcast <4 x i1> %554 to i4
  %556 = icmp ne i4 %555, 0
  %557 = zext i1 %556 to i64
  %558 = or i64 %531, %557
  br label %581
559:
  br i1 %73, label %568, label %560
560:
  %561 = inttoptr i64 %272 to ptr
  %562 = load <2 x i64>, ptr %561, align 8
  %563 = inttoptr i64 %495 to ptr
  %564 = load <2 x i64>, ptr %563, align 8
  %565 = icmp ne <2 x i64> %562, %564
  %566 = bitcast <2 x i1> %565 to i2
  %567 = zext i2 %566 to i64
  br label %568
568:
  %569 = phi i64 [ 16, %560 ], [ 0, %559 ]
  %570 = phi i64 [ %567, %560 ], [ 0, %559 ]
  br i1 %75, label %581, label %571
571:
  %572 = add i64 %569, %272
  %573 = inttoptr i64 %572 to ptr
  %574 = load i64, ptr %573, align 8
  %575 = add i64 %569, %495
  %576 = inttoptr i64 %575 to ptr
  %577 = load i64, ptr %576, align 8
  %578 = icmp ne i64 %574, %577
  %579 = zext i1 %578 to i64
  %580 = or i64 %570, %579
  br label %581
581:
  %582 = phi i64 [ %558, %530 ], [ %580, %571 ], [ %570, %568 ]
  %583 = icmp ne i64 %582, 0
  br label %305
584:
  %585 = phi i64 [ %25, %12 ], [ %90, %474 ], [ %90, %485 ], [ %25, %310 ], [ %90, %315 ], [ %90, %137 ]
  ret i64 %585
}
define i64 @evaluate_formula(i64 %0, i64 %1, ptr %2, i64 %3, i64 %4, ptr readonly %5, i64 %6, ptr readonly %7, i64 %8, ptr writeonly %9, i64 %10) nounwind {
  %12 = add i64 %0, 32
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = ptrtoint ptr %2 to i64
  %16 = add i64 %14, 336
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = add i64 %0, 184
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = add i64 %0, 40
  %23 = inttoptr i64 %22 to ptr
  store i64 0, ptr %23, align 8
  %24 = add i64 %0, 112
  %25 = inttoptr i64 %24 to ptr
  %26 = load i64, ptr %25, align 8
  %27 = add i64 %0, 48
  %28 = inttoptr i64 %27 to ptr
  store i64 %26, ptr %28, align 8
  %29 = tail call ptr @llvm.frameaddress.p0(i32 0)
  %30 = ptrtoint ptr %29 to i64
  %31 = load i64, ptr %13, align 8
  %32 = add i64 %31, 168
  %33 = inttoptr i64 %32 to ptr
  %34 = load i64, ptr %33, align 8
  %35 = sub nsw i64 %30, %34
  %36 = add i64 %0, 128
  %37 = inttoptr i64 %36 to ptr
  store i64 %35, ptr %37, align 8
  %38 = tail call i64 @llvm.smax.i64(i64 %6, i64 0)
  %39 = add i64 %0, 56
  %40 = inttoptr i64 %39 to ptr
  %41 = add i64 %0, 64
  %42 = inttoptr i64 %41 to ptr
  %43 = icmp eq i64 %8, 0
  %44 = add i64 %14, 328
  %45 = inttoptr i64 %44 to ptr
  %46 = icmp eq i64 %1, 0
  %47 = add i64 %0, 88
  %48 = inttoptr i64 %47 to ptr
  br label %49
49:
  %50 = phi i64 [ 0, %11 ], [ %53, %114 ]
  %51 = icmp eq i64 %50, %38
  br i1 %51, label %119, label %52
52:
  %53 = add nuw i64 %50, 1
  %54 = getelementptr i32, ptr %5, i64 %50
  %55 = load i32, ptr %54, align 4
  %56 = sext i32 %55 to i64
  %57 = mul i64 %4, %56
  %58 = add i64 %57, %18
  %59 = shl i64 %58, 3
  %60 = add i64 %59, %15
  store i64 %60, ptr %40, align 8
  store i64 %21, ptr %42, align 8
  br i1 %43, label %100, label %61
61:
  %62 = getelementptr i64, ptr %7, i64 %50
  %63 = load i64, ptr %62, align 8
  %64 = load i64, ptr %45, align 8
  %65 = icmp sgt i64 %64, 3
  br i1 %65, label %66, label %77
66:
  %67 = phi i64 [ %74, %66 ], [ 0, %61 ]
  %68 = shl nsw i64 %67, 3
  %69 = add nsw i64 %68, %63
  %70 = add nsw i64 %68, %21
  %71 = inttoptr i64 %69 to ptr
  %72 = load <4 x i64>, ptr %71, align 8
  %73 = inttoptr i64 %70 to ptr
  store <4 x i64> %72, ptr %73, align 8
  %74 = add nuw nsw i64 %67, 4
  %75 = add nuw nsw i64 %67, 8
  %76 = icmp sgt i64 %75, %64
  br i1 %76, label %77, label %66
77:
  %78 = phi i64 [ 0, %61 ], [ %74, %66 ]
  %79 = and i64 %64, 2
  %80 = icmp eq i64 %79, 0
  br i1 %80, label %89, label %81
81:
  %82 = shl nsw i64 %78, 3
  %83 = add nsw i64 %82, %63
  %84 = add nsw i64 %82, %21
  %85 = inttoptr i64 %83 to ptr
  %86 = load <2 x i64>, ptr %85, align 8
  %87 = inttoptr i64 %84 to ptr
  store <2 x i64> %86, ptr %87, align 8
  %88 = add nsw i64 %78, 2
  br label %89
89:
  %90 = phi i64 [ %88, %81 ], [ %78, %77 ]
  %91 = and i64 %64, 1
  %92 = icmp eq i64 %91, 0
  br i1 %92, label %100, label %93
93:
  %94 = shl i64 %90, 3
  %95 = add i64 %94, %63
  %96 = inttoptr i64 %95 to ptr
  %97 = load i64, ptr %96, align 8
  %98 = add i64 %94, %21
  %99 = inttoptr i64 %98 to ptr
  store i64 %97, ptr %99, align 8
  br label %100
100:
  br i1 %46, label %114, label %101
101:
  %102 = load i64, ptr %48, align 8
  %103 = inttoptr i64 %102 to ptr
  %104 = tail call i64 %103(i64 %0, i64 %1)
  %105 = and i64 %104, -257
  %106 = icmp eq i64 %105, 2
  br i1 %106, label %111, label %107
107:
  %108 = load i64, ptr %23, align 8
  %109 = icmp eq i64 %108, 8
  br i1 %109, label %111, label %110
110:
  store i64 2, ptr %23, align 8
  br label %111
111:
  %112 = icmp eq i64 %104, 258
  %113 = zext i1 %112 to i8
  br label %114
114:
  %115 = phi i8 [ %113, %111 ], [ 1, %100 ]
  %116 = getelementptr i8, ptr %9, i64 %50
  store i8 %115, ptr %116, align 1
  %117 = load i64, ptr %23, align 8
  %118 = icmp eq i64 %117, 0
  br i1 %118, label %49, label %119
119:
  %120 = phi i64 [ %50, %114 ], [ %6, %49 ]
  ret i64 %120
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.umin.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
